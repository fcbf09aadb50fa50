"""More texts count as versions, so the next refresh reads the refused ones again; long numbers get their sort key."""

from django.db import migrations

from catalog.rules.listed import order

READ_AGAIN = """
UPDATE catalog_repository SET validators = '{}'
WHERE id IN (SELECT repository_id FROM catalog_listedversion WHERE refusal = 'version');
UPDATE catalog_listedversion SET mark = decode(md5(id::text), 'hex') WHERE refusal = 'version'
"""


def order_long_numbers(apps, schema_editor):
    rows = apps.get_model("catalog", "ListedVersion").objects
    for pk, version in list(rows.filter(refusal="", version__regex="-.*[0-9]{11}").values_list("pk", "version")):
        rows.filter(pk=pk).update(position=order(version))


class Migration(migrations.Migration):

    dependencies = [
        ("catalog", "0018_signed_is_verified"),
    ]

    operations = [
        migrations.RunSQL(READ_AGAIN, migrations.RunSQL.noop),
        migrations.RunPython(order_long_numbers, migrations.RunPython.noop),
    ]
