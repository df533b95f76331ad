"""The cache of the cluster."""

from __future__ import annotations

import json
import math
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any
from urllib.parse import quote, urlencode

from .._errors import ProblemError, SelarasError, may_pass
from .._support.threads import LogLimit, log
from .._transport.transport import Call, Transport
from .._values import Duration, Fence, fence_member, given, millis, segment, to_json
from .cache_outage import CacheOutage

QUICK_SECONDS = 1
"""The timeout of read-through calls. It is short, since the cache is there to save time."""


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
        self._warnings = LogLimit()
        self._outage = CacheOutage(self._read_quickly, self._remove, transport.timeout)

    @property
    def pending_evictions(self) -> int:
        """The number of evictions that are being retried in the background."""
        return len(self._outage.pending)

    def cached(self, key: str, load: Callable[[], Any], *, ttl: Duration) -> Any:
        """Returns the cached value, or loads it and stores it as recomputable.

        The loaded value is returned even if the cache is full or unavailable. It is not stored if it is None, or if the
        key was written or deleted during the load. Like a hit, it has been converted to JSON and back.
        """
        entry = self._look_up(key, ttl)
        if entry and entry.found:
            return entry.value
        value = as_hit(load())
        if entry:
            self._offer(key, entry, value, ttl)
        return value

    def invalidate(self, key: str) -> bool:
        """Evicts a value whose source has changed, and returns whether the cluster has confirmed that.

        In an outage, the eviction is retried in the background, and this client does not serve the old value meanwhile.
        """
        segment(key)  # refuses an empty key
        return self._outage.invalidate(key)

    def get(self, key: str, default: Any = None, *, fence: Fence | None = None) -> Any:
        """Returns the value, or the default if there is none."""
        self._settle(key)
        entry = self._read(_path(key, fence, "default"))
        return entry.value if entry.found else default

    def entry(self, key: str, *, fence: Fence | None = None) -> Entry:
        """Reads the value and its version from Redis, and not from a node's copy."""
        self._settle(key)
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
            has_existed = self._remove(key, None, fence)
        except SelarasError as failure:
            if may_pass(failure) and fence is None:
                self._outage.note_delete(key, has_failed=True)
            raise
        self._outage.note_delete(key, has_failed=False)
        return has_existed

    def _settle(self, key: str) -> None:
        self._outage.settle(key, self._transport.timeout)

    def _remove(self, key: str, timeout: float | None, fence: Fence | None = None) -> bool:
        try:
            self._transport.send(Call("DELETE", _path(key, fence, "strict"), is_strict_write=True), timeout)
        except ProblemError as refusal:
            if refusal.status == 404 and refusal.detail != "no such path":
                return False
            raise
        return True

    def _bypasses(self, key: str, ttl: Duration) -> bool:
        segment(key)  # refuses an empty key
        return self._outage.bypasses(key, (millis("ttl", ttl) or math.inf) / 1000)

    def _look_up(self, key: str, ttl: Duration) -> Entry | None:
        """Returns None if the cache is unavailable, or may have a stale value."""
        if self._bypasses(key, ttl):
            return None
        try:
            entry = self._read_quickly(key)
        except SelarasError as failure:
            if not may_pass(failure):
                raise
            self._warn(key, failure)
            entry = None
        self._outage.note_read(key, has_failed=entry is None)
        return entry

    def _read_quickly(self, key: str) -> Entry:
        return self._read(_path(key, None, "default"), QUICK_SECONDS)

    def _offer(self, key: str, miss: Entry, value: Any, ttl: Duration) -> None:
        """Tries to store a loaded value."""
        ttl_ms = millis("ttl", ttl)
        if value is not None and not self._outage.is_known:
            terms = given(if_version=miss.version)
            if ttl_ms is not None:  # the node adds the jitter, and the sum must not exceed the TTL
                terms |= {"ttl_ms": ttl_ms - ttl_ms // 10, "ttl_jitter_ms": ttl_ms // 10}
            body = {"key": key, "value": value, "recomputable": True, **terms}
            try:
                self._transport.send(Call("POST", "/cache", body, needs_id=False, once=True), QUICK_SECONDS)
            except SelarasError as failure:
                self._warn(key, failure)

    def _warn(self, key: str, failure: SelarasError) -> None:
        if failure.title != "version conflict" and self._warnings.allows():
            log.warning("%r is not cached: %s", key, failure)

    def _read(self, path: str, timeout: float | None = None) -> Entry:
        try:
            answer = self._transport.send(Call("GET", path, needs_id=False), timeout)
        except ProblemError as refusal:
            if refusal.status == 404 and "version" in refusal.problem:
                return Entry(False, None, refusal.problem["version"])
            raise
        return Entry(True, answer["value"], answer["version"])

    def _write(self, key: str, value: Any, version: int | None, ttl: Duration | None, fence: Fence | None) -> int:
        options = given(if_version=version, ttl_ms=millis("ttl", ttl), fence=fence_member(fence))
        body = {"key": key, "value": value, "consistency": "strict", **options}
        self._settle(key)
        return int(self._transport.send(Call("POST", "/cache", body, is_strict_write=True))["version"])


def as_hit(loaded: Any) -> Any:
    """Returns a loaded value as it would come back from the cache."""
    return json.loads(to_json(loaded))


def _path(key: str, fence: Fence | None, consistency: str) -> str:
    name = {"stats": "%73tats", "entries": "%65ntries"}.get(key) or segment(key)  # these two are other calls
    query = {"consistency": consistency} | {f"fence.{k}": v for k, v in (fence_member(fence) or {}).items()}
    return f"/cache/{name}?{urlencode(query, quote_via=quote)}"
