"""The API of service accounts and of sign-ins by programs."""
