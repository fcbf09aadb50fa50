"""Home: one list of what needs a person, over all services of an organization.

Nothing of the list is stored, so an item ends with its cause. Only a person's dismissal of an item is a row.
"""
