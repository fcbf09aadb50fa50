"""URL routes of the API for imports."""

from django.urls import path

from services.imports.api import views

urlpatterns = [
    path("organizations/<slug:org>/import-packages/", views.ImportingPackages.as_view()),
    path("services/<uuid:id>/import/", views.ImportOfService.as_view()),
    path("services/<uuid:id>/import/file/", views.ImportFile.as_view()),
    path("services/<uuid:id>/import/finish/", views.FinishImport.as_view()),
    path("services/<uuid:id>/import/cancel/", views.CancelImport.as_view()),
]
