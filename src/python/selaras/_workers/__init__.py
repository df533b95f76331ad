"""Runs handlers, and settles their messages."""
