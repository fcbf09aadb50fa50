"""What the catalogue tells the apps above it."""

from django.dispatch import Signal

versions_changed = Signal()  # with `provider`, the id of the one whose packages may offer other versions now
