"""URL routes of the API for the web pages of services."""

from django.urls import path, re_path

from services.pages.api import open_page, views

urlpatterns = [
    path("services/<uuid:id>/pages/", views.ServicePages.as_view()),
    path("services/<uuid:id>/pages/<slug:name>/open/", views.ServicePageOpen.as_view()),
]
root_urlpatterns = [re_path(r"^open/(?P<label>[a-z0-9-]{1,63})/?$", open_page.open_page)]
