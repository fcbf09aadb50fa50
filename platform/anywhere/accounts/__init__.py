"""People, organizations, tokens and the audit trail.

A service account is a user with one membership, so operations and the audit trail treat it like a person. A worker
creates the links that are mailed, so no secret passes through the broker.
"""
