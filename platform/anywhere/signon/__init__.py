"""Signing in. django-allauth speaks OpenID Connect and verifies second factors; none of its views is routed.

A session holds proofs of how its person signed in, and a personal token inherits those of its creator. An organization
lists the proofs that it requires. `accounts.access.open_memberships` compares the two.
"""
