"""Models of the web pages of services."""

from __future__ import annotations

from django.db import models

from anywhere.lib.inheritance import NOT_INHERITED
from anywhere.lib.models import Row
from services.core.models import Service


class ServicePage(Row):
    """The host name of a service's web page: `label` is its subdomain of the pages domain, and is never reused."""

    service = models.ForeignKey(Service, on_delete=models.CASCADE, related_name="pages")
    name = models.CharField(max_length=80)
    label = models.CharField(max_length=63, unique=True)

    INHERITANCE = NOT_INHERITED

    class Meta:
        app_label = "services"  # the migrations of services.core create the table
        constraints = [models.UniqueConstraint(fields=["service", "name"], name="service_page_once")]

    def __str__(self) -> str:
        return self.label


class PageVisit(Row):
    """A user's access to a page: a one-time code, then the cookie it was exchanged for. Only digests are stored.

    It ends with the session of the portal that it was opened from.
    """

    page = models.ForeignKey(ServicePage, on_delete=models.CASCADE, related_name="visits")
    user = models.ForeignKey("accounts.User", on_delete=models.CASCADE, related_name="+")
    session_key = models.CharField(max_length=40)  # as the session is stored: a digest, not its cookie
    digest = models.CharField(max_length=64, unique=True)
    is_entered = models.BooleanField(default=False)
    expires_at = models.DateTimeField(db_index=True)

    class Meta:
        app_label = "services"  # the migrations of services.core create the table

    def __str__(self) -> str:
        return str(self.page_id)
