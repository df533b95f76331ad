"""The connections to one node: its link, and HTTP."""
