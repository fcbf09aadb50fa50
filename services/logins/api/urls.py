"""URL routes of the API for users and databases."""

from django.urls import path

from services.logins.api import views

urlpatterns = [
    path("services/<uuid:id>/users/", views.Users.as_view()),
    path("services/<uuid:id>/users/rotate/", views.RotatePassword.as_view()),
    path("services/<uuid:id>/users/delete/", views.DeleteUser.as_view()),
    path("services/<uuid:id>/databases/", views.Databases.as_view()),
    path("services/<uuid:id>/delete-database/", views.DeleteDatabase.as_view()),
]
