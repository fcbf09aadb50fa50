"""Visits of pages name their session by its digest; open pages stay open."""

from django.db import migrations

# What anywhere.accounts.sessions.stored_key computes. Digests have 40 characters, cookies 32.
DIGEST = """
UPDATE services_pagevisit SET session_key = left(encode(sha256(convert_to(session_key, 'UTF8')), 'hex'), 40)
WHERE length(session_key) <> 40
"""
# An earlier portal would take the digests for cookies.
FORGET = "DELETE FROM services_pagevisit"


class Migration(migrations.Migration):

    dependencies = [
        ("accounts", "0004_session_digests"),
        ("services", "0015_labels"),
    ]

    operations = [
        migrations.RunSQL(DIGEST, FORGET),
    ]
