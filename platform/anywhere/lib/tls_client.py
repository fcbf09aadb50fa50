"""How the portal and the CLI verify the certificates of servers other than a cluster's."""

import ssl


def context(base: ssl.SSLContext | None = None) -> ssl.SSLContext:
    """Return the context, by default the system's, after making it accept the private CAs that curl accepts.

    Python demands extensions such as keyUsage that a CA from `openssl req -x509` lacks. Chain, name and dates are
    still verified.
    """
    made = base or ssl.create_default_context()
    made.verify_flags &= ~ssl.VERIFY_X509_STRICT
    return made
