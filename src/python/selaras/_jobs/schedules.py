"""The status of a schedule."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any, Literal

from .jobs import JobState


@dataclass(frozen=True)
class ScheduledJob:
    """How a schedule's latest job is doing, or how it ended."""

    queue: str
    id: str
    state: JobState | Literal["unknown"]
    reason: str | None
    error: str | None
    ended_at_ms: int | None


@dataclass(frozen=True)
class ScheduleStatus:
    """The next and last runs of a schedule. `error` says why its queue is refusing it."""

    paused: bool
    next_at_ms: int | None
    last_at_ms: int | None
    error: str | None
    last_job: ScheduledJob | None


def schedule_status_of(it: dict[str, Any]) -> ScheduleStatus:
    last_job = _job_of(it["last_job"]) if "last_job" in it else None
    return ScheduleStatus(it["paused"], it.get("next_at"), it.get("last_at"), it.get("error"), last_job)


def _job_of(it: dict[str, Any]) -> ScheduledJob:
    return ScheduledJob(it["queue"], it["job_id"], it["state"], it.get("reason"), it.get("error"), it.get("ended_at"))
