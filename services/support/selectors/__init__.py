"""Reads about managed services and their incidents."""
