"""URL routes of the backups API."""

from django.urls import path

from services.backups.api import views

urlpatterns = [
    path("organizations/<slug:org>/backup-storage/", views.BackupStorage.as_view()),
    path("organizations/<slug:org>/backup-storage/trial/", views.BackupStorageTrial.as_view()),
    path("organizations/<slug:org>/backup-storage/recovery-key/", views.RecoveryKey.as_view()),
    path("services/<uuid:id>/volume-backups/", views.ServiceVolumeBackups.as_view()),
    path("services/<uuid:id>/volume-backups/schedule/", views.ServiceBackupSchedule.as_view()),
    path("services/<uuid:id>/volume-backups/hooks/", views.ServiceBackupHooks.as_view()),
    path("services/<uuid:id>/volume-backups/download/", views.DownloadData.as_view()),
    path("services/<uuid:id>/volume-backups/drill/", views.Drill.as_view()),
    path("services/<uuid:id>/volume-backups/restore/", views.RestoreBackup.as_view()),
    path("services/<uuid:id>/volume-backups/restore/plan/", views.PlanRestore.as_view()),
]
