"""URL routes of the alerts API."""

from __future__ import annotations

from django.urls import path

from anywhere.alerts.api import channel_views as channels
from anywhere.alerts.api import views

urlpatterns = [
    path("organizations/<slug:org>/alerts/", views.Alerts.as_view()),
    path("organizations/<slug:org>/alerts/received/", views.ReceivedAlerts.as_view()),
    path("alerts/<uuid:id>/", views.AlertDetail.as_view()),
    path("alerts/<uuid:id>/acknowledge/", views.Acknowledge.as_view()),
    path("organizations/<slug:org>/mutes/", views.Mutes.as_view()),
    path("mutes/<uuid:id>/", views.MuteDetail.as_view()),
    path("organizations/<slug:org>/channel-kinds/", channels.ChannelKinds.as_view()),
    path("organizations/<slug:org>/channels/", channels.Channels.as_view()),
    path("channels/<uuid:id>/", channels.ChannelDetail.as_view()),
    path("channels/<uuid:id>/test/", channels.ChannelTest.as_view()),
]
