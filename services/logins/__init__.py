"""The users, databases and topics inside a service, the logins of bindings, and the rotation of passwords.

Users and databases are in the service's values, so a move, a restore or a file carries them. People own
`users` and `databases`. The portal owns `logins` and `auth.loginPasswords`, which
`services.core.rules.values.logins` names.
"""
