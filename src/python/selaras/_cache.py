"""The cache of the cluster."""

from __future__ import annotations

from dataclasses import dataclass
from typing import Any
from urllib.parse import quote, urlencode

from ._errors import ProblemError
from ._transport import Call, Transport
from ._values import Duration, Fence, fence_member, given, millis, segment


@dataclass(frozen=True)
class Entry:
    """The state of a key. One that is not found has a version too, for compare_and_set."""

    found: bool
    value: Any
    version: int


class Cache:
    """JSON values by key. When a write or a deletion has returned, no node serves the old value."""

    def __init__(self, transport: Transport) -> None:
        self._transport = transport

    def get(self, key: str, default: Any = None, *, fence: Fence | None = None) -> Any:
        """Returns the value, or the default if there is none."""
        entry = self._read(_path(key, fence, "default"))
        return entry.value if entry.found else default

    def entry(self, key: str, *, fence: Fence | None = None) -> Entry:
        """Reads the value and its version from Redis, and not from a node's copy."""
        return self._read(_path(key, fence, "strict"))

    def set(self, key: str, value: Any, *, ttl: Duration | None = None, fence: Fence | None = None) -> int:
        """Stores the value, and returns its version."""
        return self._write(key, value, None, ttl, fence)

    def compare_and_set(
        self, key: str, value: Any, version: int, *, ttl: Duration | None = None, fence: Fence | None = None
    ) -> bool:
        """Stores the value only if the key still has this version; with 0, only if it does not exist."""
        if not isinstance(version, int):
            raise TypeError(f"version must be an int, not {version!r}")
        try:
            self._write(key, value, version, ttl, fence)
        except ProblemError as refusal:
            if refusal.title == "version conflict":
                return False
            raise
        return True

    def delete(self, key: str, *, fence: Fence | None = None) -> bool:
        """Returns whether the key existed."""
        try:
            self._transport.send(Call("DELETE", _path(key, fence, "strict")))
        except ProblemError as refusal:
            if refusal.status == 404 and refusal.detail != "no such path":
                return False
            raise
        return True

    def _read(self, path: str) -> Entry:
        try:
            answer = self._transport.send(Call("GET", path, needs_id=False))
        except ProblemError as refusal:
            if refusal.status == 404 and "version" in refusal.problem:
                return Entry(False, None, refusal.problem["version"])
            raise
        return Entry(True, answer["value"], answer["version"])

    def _write(self, key: str, value: Any, version: int | None, ttl: Duration | None, fence: Fence | None) -> int:
        options = given(if_version=version, ttl_ms=millis("ttl", ttl), fence=fence_member(fence))
        body = {"key": key, "value": value, "consistency": "strict", **options}
        return int(self._transport.send(Call("POST", "/cache", body))["version"])


def _path(key: str, fence: Fence | None, consistency: str) -> str:
    name = {"stats": "%73tats", "entries": "%65ntries"}.get(key) or segment(key)  # these two are other calls
    query = {"consistency": consistency} | {f"fence.{k}": v for k, v in (fence_member(fence) or {}).items()}
    return f"/cache/{name}?{urlencode(query, quote_via=quote)}"
