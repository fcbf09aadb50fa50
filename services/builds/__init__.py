"""Builds of images from source, in the cluster of the service that runs them."""
