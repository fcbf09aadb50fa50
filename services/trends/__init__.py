"""Numbers over time for providers and for the portal's administrators.

They are computed from the rows that other features keep, and have no names of organizations, clusters or services.
"""
