"""Operation handlers for services, one file per verb; importing this package registers them."""
