"""An invitation names an address, not an account.

The column of the account stays, so that processes of the previous version keep answering during an upgrade.
"""

from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("accounts", "0005_time_zone")]

    operations = [
        migrations.AddField("invitation", "email", models.EmailField(db_default="", db_index=True, max_length=254)),
        migrations.RemoveConstraint("invitation", "invitation_once"),
        migrations.AlterField(
            "invitation",
            "user",
            models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, null=True, db_constraint=False),
        ),
        migrations.RunSQL(
            "UPDATE accounts_invitation SET email = person.email FROM accounts_user AS person WHERE person.id = user_id",
            "UPDATE accounts_invitation SET user_id = (SELECT id FROM accounts_user WHERE email = accounts_invitation.email);"
            "DELETE FROM accounts_invitation WHERE user_id IS NULL",
        ),
        migrations.SeparateDatabaseAndState(state_operations=[migrations.RemoveField("invitation", "user")]),
        migrations.AddConstraint(
            "invitation", models.UniqueConstraint(fields=("organization", "email"), name="invitation_address_once")
        ),
    ]
