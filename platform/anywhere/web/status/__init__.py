"""The portal's own status: a page for administrators, and metrics for Prometheus."""
