"""Builds of images from source, in the cluster of the service that runs them.

Revisions keep the built image's digest like any value, so a rollback needs no build. The portal never reads the source:
one Job fetches, builds and pushes it. The container that runs the source's code has no login for git or the registry.
Only kaniko, which reads a Dockerfile's base images and runs its commands in one container, has the pull logins.
"""
