"""Lists jobs, and reruns all that match a filter."""

from __future__ import annotations

from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from typing import Any, TypedDict
from urllib.parse import quote, urlencode

from .._transport.transport import Call, Transport
from .._values import given, segment
from .jobs import JobState, JobStatus, status_of

_PAGE_SIZE = 200
_ERRORS_MAX = 10
_WORK_SECONDS = 3
"""How long a node may work on one page before it responds."""


class JobFilter(TypedDict, total=False):
    state: JobState | Sequence[JobState] | None
    since: datetime | None
    until: datetime | None
    id_prefix: str | None
    error: str | None


@dataclass
class RerunSummary:
    """What became of the matching jobs. `errors` explains the first ten that were skipped, by job id."""

    rerun: int = 0
    already_rerun: int = 0
    skipped: int = 0
    errors: dict[str, str] = field(default_factory=dict)


def list_pages(transport: Transport, queue: str | None, where: JobFilter) -> Iterator[list[JobStatus]]:
    query = _query_of(**where) | given(queue=queue, max=_PAGE_SIZE)
    return ([status_of(job) for job in page["jobs"]] for page in _pages(transport, "GET", "/job-list", query))


def rerun_all(transport: Transport, queue: str, where: JobFilter) -> RerunSummary:
    total, path, query = RerunSummary(), f"/jobs/{segment(queue)}/rerun", _query_of(**where)
    matches = _pages(transport, "GET", "/job-list", {"state": "failed", **query, "queue": queue, "max": 1})
    newest = next((job for page in matches for job in page["jobs"]), None)
    if newest is None:
        return total
    # A request whose response is lost is sent again, and must not find the reruns that have failed.
    for page in _pages(transport, "POST", path, query | {"until": newest.get("ended_at", newest["created_at"])}):
        total.rerun += page["rerun"]
        total.already_rerun += page["already_rerun"]
        total.skipped += page["skipped"]
        total.errors |= {it["job_id"]: it["detail"] for it in page.get("errors", [])[: _ERRORS_MAX - len(total.errors)]}
    return total


def _pages(transport: Transport, method: str, path: str, query: dict[str, Any]) -> Iterator[dict[str, Any]]:
    """A page can be empty and still have a successor."""
    while True:
        target = f"{path}?{urlencode(query, quote_via=quote)}"
        page = transport.send(Call(method, target, wait=_WORK_SECONDS, needs_id=False))
        yield page
        if "next" not in page:
            return
        query = query | {"after": page["next"]}


def _query_of(
    state: JobState | Sequence[JobState] | None = None,
    since: datetime | None = None,
    until: datetime | None = None,
    id_prefix: str | None = None,
    error: str | None = None,
) -> dict[str, Any]:
    states = state if state is None or isinstance(state, str) else ",".join(state)
    if states == "":
        raise ValueError("state must not be empty")
    times = given(since=_epoch_ms("since", since), until=_epoch_ms("until", until))
    return times | given(state=states, id_prefix=id_prefix or None, error=error or None)


def _epoch_ms(name: str, time: object) -> int | None:
    if time is not None and not isinstance(time, datetime):
        raise TypeError(f"{name} must be a datetime, not {time!r}")
    return None if time is None else round(time.timestamp() * 1000)
