"""Third-party chart repositories: reading, verifying and importing them into the catalogue.

A listed version becomes a `Version`, with its archive in the database, when it is opened, installed or offered as an
upgrade. From then on the repository cannot change it.
"""
