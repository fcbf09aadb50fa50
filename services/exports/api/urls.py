"""URL routes of the API for exports."""

from django.urls import path

from services.exports.api import views

urlpatterns = [
    path("services/<uuid:id>/export/", views.ServiceExport.as_view()),
]
