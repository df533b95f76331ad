"""Jobs, joins and schedules."""
