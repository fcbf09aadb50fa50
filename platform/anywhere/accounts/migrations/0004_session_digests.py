"""Sessions are stored under the digest of their cookie; who is signed in stays so."""

from django.db import migrations

# What anywhere.accounts.sessions.stored_key computes. Digests have 40 characters, cookies 32.
DIGEST = """
UPDATE django_session SET session_key = left(encode(sha256(convert_to(session_key, 'UTF8')), 'hex'), 40)
WHERE length(session_key) <> 40
"""
# An earlier portal would take the digests for cookies.
FORGET = "DELETE FROM django_session"


class Migration(migrations.Migration):

    dependencies = [
        ("accounts", "0003_consoles"),
        ("sessions", "0001_initial"),
    ]

    operations = [
        migrations.RunSQL(DIGEST, FORGET),
    ]
