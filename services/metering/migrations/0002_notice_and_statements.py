import django.db.models.deletion
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [("metering", "0001_initial"), ("services", "0032_trial_services")]

    operations = [
        migrations.AddField(model_name="price", name="notice_until", field=models.DateTimeField(blank=True, null=True)),
        migrations.AddField(
            model_name="usagespan", name="first_installed_at", field=models.DateTimeField(blank=True, null=True)
        ),
        migrations.CreateModel(
            name="FirstInstall",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "service",
                    models.OneToOneField(
                        on_delete=django.db.models.deletion.CASCADE, related_name="first_install", to="services.service"
                    ),
                ),
                ("at", models.DateTimeField()),
            ],
        ),
        migrations.CreateModel(
            name="ManagedMonth",
            fields=[
                ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
                (
                    "grant",
                    models.ForeignKey(
                        on_delete=django.db.models.deletion.CASCADE,
                        related_name="months",
                        to="services.managementgrant",
                    ),
                ),
                ("start", models.DateTimeField()),
                ("until", models.DateTimeField()),
                ("plan", models.CharField(blank=True, max_length=40)),
                ("target", models.FloatField(blank=True, null=True)),
                ("observed_seconds", models.PositiveIntegerField()),
                ("down_seconds", models.PositiveIntegerField()),
                ("outages", models.PositiveIntegerField()),
                ("recoveries", models.PositiveIntegerField()),
                ("recovery_seconds", models.PositiveIntegerField()),
            ],
            options={"constraints": [models.UniqueConstraint(fields=("grant", "start"), name="managed_month_once")]},
        ),
    ]
