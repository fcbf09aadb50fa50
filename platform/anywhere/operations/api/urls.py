"""URL routes of the operations API."""

from django.urls import path

from anywhere.operations.api import changes, views

urlpatterns = [
    path("organizations/<slug:org>/operations/", views.Operations.as_view()),
    path("organizations/<slug:org>/operations/summaries/", views.OperationSummaries.as_view()),
    path("organizations/<slug:org>/events/", changes.events),
    path("operations/<uuid:id>/", views.OperationDetail.as_view()),
    path("operations/<uuid:id>/cancel/", views.OperationCancel.as_view()),
    path("operations/<uuid:id>/events/", views.events),
]
