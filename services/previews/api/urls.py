"""URL routes of the API for previews."""

from django.urls import path

from services.previews.api import views

urlpatterns = [
    path("environments/<uuid:id>/previews/", views.Previews.as_view()),
    path("environments/<uuid:id>/previews/secret/", views.PreviewSecret.as_view()),
    path("environments/<uuid:id>/previews/webhook/", views.PreviewWebhook.as_view()),
    path("previews/<uuid:id>/allow/", views.AllowPreview.as_view()),
]
