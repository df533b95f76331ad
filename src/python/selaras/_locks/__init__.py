"""Locks, and the leases that messages have too."""
