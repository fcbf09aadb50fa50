"""The manual and the API's reference, rendered by the portal. They are public, and the browser app loads none of them."""
