"""The cache and its behaviour in an outage."""
