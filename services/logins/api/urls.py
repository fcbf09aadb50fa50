"""URL routes of the API for users, databases and topics."""

from django.urls import path

from services.logins.api import topic_views, views

urlpatterns = [
    path("services/<uuid:id>/users/", views.Users.as_view()),
    path("services/<uuid:id>/users/rotate/", views.RotatePassword.as_view()),
    path("services/<uuid:id>/users/delete/", views.DeleteUser.as_view()),
    path("services/<uuid:id>/databases/", views.Databases.as_view()),
    path("services/<uuid:id>/delete-database/", views.DeleteDatabase.as_view()),
    path("services/<uuid:id>/topics/", topic_views.CreateTopic.as_view()),
    path("services/<uuid:id>/change-topic/", topic_views.ChangeTopic.as_view()),
    path("services/<uuid:id>/delete-topic/", topic_views.DeleteTopic.as_view()),
    path("services/<uuid:id>/reset-offsets/", topic_views.ResetOffsets.as_view()),
    path("services/<uuid:id>/restore-topic/", topic_views.RestoreTopic.as_view()),
    path("services/<uuid:id>/topics/records/", topic_views.TopicRecords.as_view()),
]
