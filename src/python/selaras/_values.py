"""Converts the arguments of calls to the forms of the API."""

from __future__ import annotations

import json
import math
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta
from typing import Any, TypeAlias
from urllib.parse import quote

Duration: TypeAlias = float | timedelta
"""A number of seconds, or a timedelta."""


@dataclass(frozen=True)
class Fence:
    """Makes a call fail if a later holder of the lock has shown its token."""

    resource: str
    token: int


def fence_member(fence: Fence | None) -> dict[str, Any] | None:
    return None if fence is None else {"resource_id": fence.resource, "fencing_token": fence.token}


def seconds(name: str, duration: Duration, least: float = 0) -> float:
    value = duration.total_seconds() if isinstance(duration, timedelta) else duration
    if isinstance(value, bool) or not isinstance(value, int | float):
        raise TypeError(f"{name} must be a number of seconds or a timedelta, not {duration!r}")
    if not value >= least:
        raise ValueError(f"{name} must be at least {least} seconds, not {duration!r}")
    return value


def whole_number(name: str, value: int, least: int, most: float = math.inf) -> int:
    if not isinstance(value, int) or not least <= value <= most:
        bounds = f"at least {least}" if most == math.inf else f"from {least} to {most}"
        raise ValueError(f"{name} must be {bounds}, not {value!r}")
    return value


def millis(name: str, duration: Duration | None) -> int | None:
    """Rounds up, because 0 often means "never"."""
    if duration is None:
        return None
    value = seconds(name, duration)
    if math.isinf(value):
        raise ValueError(f"{name} must be finite")
    return math.ceil(round(value * 1000, 6))


def given(**members: Any) -> dict[str, Any]:
    """Returns the members that are not None."""
    return {name: value for name, value in members.items() if value is not None}


def segment(name: str) -> str:
    """Encodes a name as one segment of a path."""
    if not isinstance(name, str) or not name:
        raise ValueError(f"a name must be a string that is not empty, not {name!r}")
    return quote(name, safe="")


_ENCODER = json.JSONEncoder(allow_nan=False, ensure_ascii=False, separators=(",", ":"))


def to_json(value: Any) -> bytes:
    return _ENCODER.encode(value).encode()


def batches(entries: list[dict[str, Any]], count_max: int, bytes_max: int) -> Iterator[list[dict[str, Any]]]:
    batch: list[dict[str, Any]] = []
    total = 0
    for entry in entries:
        size = len(to_json(entry))
        if batch and (len(batch) == count_max or total + size > bytes_max):
            yield batch
            batch, total = [], 0
        batch.append(entry)
        total += size
    if batch:
        yield batch
