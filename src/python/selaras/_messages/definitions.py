"""The members of the definitions of queues and schedules. They have the names and units of the HTTP API."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Literal, TypedDict


class QueueDefinition(TypedDict, total=False):
    partitions: int
    ordering: Literal["fifo", "key"]
    group_order: bool
    single_active_consumer: bool
    max_deliveries: int
    dead_letter_queue: str
    dead_letter_expired: bool
    retry_immediate: int
    retry_delay_ms: int
    retry_factor: int
    retry_delay_max_ms: int
    retry_jitter_percent: int
    visibility_ms: int
    time_limit_ms: int
    depth_max: int
    depth_max_bytes: int
    in_flight_max: int
    message_max_bytes: int
    dedup_window_ms: int
    retention_ms: int
    job_retention_ms: int
    result_max_bytes: int
    rate: int
    rate_window_ms: int
    rate_burst: int
    key_rate: int
    key_rate_window_ms: int
    key_rate_burst: int
    key_in_flight_max: int
    key_turns: bool


class ScheduleDefinition(TypedDict, total=False):
    cron: str
    zone: str
    every_ms: int
    queue: str
    topic: str
    message: Any
    key: str
    priority: int
    ttl_ms: int
    properties: Mapping[str, Any]
    missed: Literal["once", "all", "skip"]
    missed_after_ms: int
    skip_while_open: bool
    job: bool
    unique_name: str
    paused: bool
