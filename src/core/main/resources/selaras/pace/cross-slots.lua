-- Does nothing. A Redis with hash slots refuses it if its keys are in several.
return #KEYS
