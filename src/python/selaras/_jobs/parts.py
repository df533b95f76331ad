"""The parts of a join on their way to the cluster."""

from __future__ import annotations

import contextvars
import hashlib
import itertools
import json
import math
import threading
import uuid
from functools import partial
from typing import Any

from .._errors import SelarasError
from .._messages.sender import BATCH_MAX_BYTES, send_batch
from .._support.threads import Flag, run_pooled_or_here
from .._transport.transport import Call, Transport
from .._values import to_json
from .jobs import NamedJob

_BATCH_MAX = 500
_CONTENTS_MAX = 100_000

_Entry = tuple[bytes, NamedJob | None]
"""The JSON of a part, and its handle if it is a new job."""


class PartIds:
    """Makes the ids of parts. Within a scope they follow from the content, so that a second run adds none twice."""

    def __init__(self, scope: list[str] | None) -> None:
        self._scope = scope
        self.are_random = scope is None
        self._unique = uuid.uuid4().hex[:24]
        self._numbers = itertools.count()
        self._repeats: dict[str, itertools.count[int]] = {}

    def next_for(self, part: dict[str, Any]) -> str:
        number = next(self._numbers)
        if self._scope is None:
            return f"{self._unique}-{number}"
        content = [self._scope, *(part.get(name) for name in ("queue", "message", "key", "name", "properties"))]
        # The way through JSON makes all keys strings, which can be sorted.
        digest = hashlib.sha256(json.dumps(json.loads(to_json(content)), sort_keys=True).encode()).hexdigest()[:24]
        if digest not in self._repeats and len(self._repeats) >= _CONTENTS_MAX:
            return f"{digest}-{number}"  # so a second run in another order repeats parts, and loses none
        return f"{digest}-{next(self._repeats.setdefault(digest, itertools.count()))}"


class NewParts:
    """One batch is on its way, on a thread of the pool, while the next one fills. The first failure ends all."""

    def __init__(self, transport: Transport, path: str) -> None:
        self._transport = transport
        self._path = path
        self._changed = threading.Condition(threading.Lock())
        self._waiting: list[_Entry] = []
        self._bytes = 0
        self._token: str | None = None
        self._is_sending = self._is_closed = False
        self._failure: BaseException | None = None
        self._dropped = Flag()

    def put(self, part: bytes, job: NamedJob | None = None) -> None:
        """Waits for room, which comes when the open call ends."""
        if self._transport.has_token_function and not self._waiting:
            self._token = self._transport.token_of_caller()  # the function may not know it on another thread
        while not self.offer(part, job):
            with self._changed:
                self._changed.wait_for(lambda: self._has_room(part))

    def offer(self, part: bytes, job: NamedJob | None) -> bool:
        """Returns False if the next batch is full."""
        with self._changed:
            if self._failure:
                raise self._failure
            if self._is_closed:
                raise ValueError("a join takes parts only within its block")
            if not self._has_room(part):
                return False
            self._waiting.append((part, job))
            self._bytes += len(part)
            needs_sender, self._is_sending = not self._is_sending, True
        if needs_sender:
            run_pooled_or_here(partial(contextvars.copy_context().run, self._send_all))
        return True

    def flush(self, timeout: float = math.inf) -> bool:
        """Waits until all parts are stored. Returns False on timeout."""
        with self._changed:
            self._changed.wait_for(lambda: not self._is_sending, min(timeout, threading.TIMEOUT_MAX))
            if self._failure:
                raise self._failure
            return not self._is_sending

    def close(self) -> None:
        with self._changed:
            self._is_closed = True
        self.flush()

    def drop(self) -> None:
        self._fail(SelarasError("the block of the join has failed, so not all of its parts are stored"))
        self._dropped.set()

    def _has_room(self, part: bytes) -> bool:
        return not self._waiting or (len(self._waiting) < _BATCH_MAX and self._bytes + len(part) <= BATCH_MAX_BYTES)

    def _fail(self, failure: BaseException) -> None:
        with self._changed:
            self._failure = self._failure or failure
            self._waiting, self._is_sending = [], False
            self._changed.notify_all()

    def _send_all(self) -> None:
        try:
            while batch := self._take():
                outcomes = send_batch(self._transport, [part for part, _ in batch], self._call_of, self._dropped)
                for (_, job), outcome in zip(batch, outcomes, strict=True):
                    if isinstance(outcome, SelarasError):
                        raise outcome
                    if job:
                        job._note_stored(outcome.get("duplicate", False))
        except BaseException as failure:
            self._fail(failure)

    def _take(self) -> list[_Entry]:
        with self._changed:
            batch, self._waiting, self._bytes = self._waiting, [], 0
            self._is_sending = bool(batch)
            self._changed.notify_all()
        return batch

    def _call_of(self, parts: list[bytes]) -> Call:
        body = b'{"parts":[%b]}' % b",".join(parts)
        return Call("POST", self._path, body, needs_id=False, is_shared=True, token=self._token)
