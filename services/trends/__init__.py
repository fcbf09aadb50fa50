"""Numbers over time for providers and for the portal's administrators.

They are computed from the rows that other features keep, and have no names of clusters or services. Only a provider's
list of customers names organizations.
"""
