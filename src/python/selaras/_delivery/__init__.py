"""Gets messages from the nodes for the free slots of all pools."""
