"""Operation handlers for services; `apps.py` imports them, which registers them."""
