"""The REST API of previews."""
