"""The manual and the API's reference, as public pages that the portal renders."""
