"""The web pages of services, which the gate serves.

Each page has its own host name, since pages on one host could use each other's cookies, and many do not work under a
subpath. Visits are stored in the database, so all gates share them.
"""
