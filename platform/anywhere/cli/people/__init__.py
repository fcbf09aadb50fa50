"""Commands for signing in, organizations, tokens, approvals and the audit trail."""
