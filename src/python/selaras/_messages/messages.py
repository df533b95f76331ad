"""Messages on their way to a queue, and as a handler gets them."""

from __future__ import annotations

import asyncio
import base64
import json
import threading
from collections.abc import Callable, Mapping
from dataclasses import KW_ONLY, dataclass, fields
from decimal import Decimal
from functools import partial
from typing import Any, Literal, TypedDict

from .._errors import CancelRequestedError
from .._locks.lease import Lease, Leased
from .._support.threads import Flag, call_listener_pooled
from .._transport.aio_calls import in_thread
from .._values import Duration, to_json

Fail = Callable[[BaseException, list["Message"]], None]
Save = Callable[["Message", bytes], None]
UniqueUntil = Literal["finished", "started"]

_PROGRESS_MAX_BYTES = 1024


class TermOptions(TypedDict, total=False):
    key: str | None
    name: str | None
    delay: Duration | None
    ttl: Duration | None
    priority: int | None
    properties: Mapping[str, Any] | None
    traceparent: str | None
    tracestate: str | None


class MessageOptions(TermOptions, total=False):
    dedup_id: str | None


class JobOptions(TermOptions, total=False):
    job_id: str | None
    unique_until: UniqueUntil | None


@dataclass(frozen=True)
class Outgoing:
    """A message of a batch, with options of its own."""

    body: Any
    _: KW_ONLY
    key: str | None = None
    name: str | None = None
    delay: Duration | None = None
    ttl: Duration | None = None
    priority: int | None = None
    dedup_id: str | None = None
    properties: Mapping[str, Any] | None = None
    traceparent: str | None = None
    tracestate: str | None = None
    job_id: str | None = None
    """Only for submit_all."""
    unique_until: UniqueUntil | None = None
    """Only for submit_all. Until then, a job with the same `name` is returned instead of a new one."""


@dataclass(frozen=True)
class JoinOutcome:
    """How a join has ended, and how many of its parts in each way."""

    id: str
    state: Literal["succeeded", "failed", "cancelled", "expired"]
    reason: str | None
    parts: int
    succeeded: int
    failed: int
    cancelled: int
    expired: int


class Message(Leased):
    """One delivery of a message. Its lease is extended while the handler runs."""

    def __init__(
        self, lease: Lease, queue: str, delivery: dict[str, Any], fail: Fail, save: Save = lambda message, text: None
    ) -> None:
        super().__init__(lease)
        self._delivery = delivery
        self._receipt: str = delivery["receipt"]
        self._fail = fail
        self._nack: dict[str, Any] | None = None
        self.queue = queue
        self.body: Any = delivery.get("message")
        self.id: str = delivery["message_id"]
        self.deliveries: int = delivery["deliveries"]
        self.key: str | None = delivery.get("key")
        self.name: str | None = delivery.get("name")
        self.priority: int = delivery.get("priority", 4)
        self.expires_at_ms: int | None = delivery.get("expires_at")
        self.properties = decode_properties(delivery.get("properties", {}))
        self.traceparent: str | None = delivery.get("traceparent")
        self.tracestate: str | None = delivery.get("tracestate")
        self.job_id: str | None = delivery.get("job_id")
        self._cancel = None if self.job_id is None else Flag()
        self._reporting = None if self.job_id is None else threading.Lock()
        self._progress: bytes | None = None
        self._reported: bytes | None = None
        """The latest progress that a node has confirmed."""
        self._result: bytes | None = None
        self._save = save
        self._saving = None if self.job_id is None else threading.Lock()
        self.last_checkpoint: Any = delivery.get("checkpoint")
        """The latest checkpoint of this or an earlier attempt, or None."""

    @property
    def join(self) -> JoinOutcome | None:
        """The outcome of the join whose last step this message is."""
        if "selaras_join_id" not in self.properties:
            return None
        values: list[Any] = [self.properties.get(f"selaras_join_{it.name}") for it in fields(JoinOutcome)]
        return JoinOutcome(*values)

    @property
    def cancel_requested(self) -> bool:
        """Whether somebody has cancelled the job. If the handler returns all the same, the job has succeeded."""
        return self._cancel is not None and self._cancel.is_set()

    def check(self) -> None:
        """Raises CancelRequestedError if the job is to be cancelled, and LockLostError if the lease is lost."""
        if self.cancel_requested:
            raise self._cancellation()
        if not self.held:
            raise self._lease.loss()

    def on_cancel(self, listener: Callable[[], object]) -> None:
        """Calls the listener once, on any thread, if the job is or gets cancelled."""
        if self._cancel:
            self._cancel.listen(partial(call_listener_pooled, listener))

    def progress(self, value: Any) -> None:
        """Notes up to 1 KB of JSON, which is sent within a second. It never waits, and does nothing without a job."""
        if self.job_id is not None:
            self._progress = _small_json("progress", value)

    def checkpoint(self, value: Any) -> None:
        """Saves up to 1 KiB of JSON for the job's next attempt, and blocks until the cluster has stored it.

        Raises a ProblemError with status 409 if this attempt has lost the job. Does nothing for a plain message.
        """
        if self.job_id is not None:
            self._store_checkpoint(_small_json("checkpoint", value))

    async def checkpoint_async(self, value: Any) -> None:
        """Like checkpoint, for asyncio. The save continues if the task is cancelled."""
        if self.job_id is not None:
            await asyncio.shield(in_thread(partial(self._store_checkpoint, _small_json("checkpoint", value))))

    def _store_checkpoint(self, text: bytes) -> None:
        assert self._saving
        with self._saving:
            self._save(self, text)
            self.last_checkpoint = json.loads(text)

    def _has_news(self) -> bool:
        return self._progress is not self._reported

    def _cancellation(self) -> CancelRequestedError:
        return CancelRequestedError(f"the job {self.job_id} of {self.queue!r} was cancelled")

    def on_lost(self, listener: Callable[[], object]) -> None:
        """Calls the listener once, on any thread, if the lease is or gets lost."""
        # One thread keeps the leases of all messages of a worker.
        self._listen(partial(call_listener_pooled, listener) if self._lease.is_held() else listener)

    def fail(self, failure: BaseException) -> None:
        """Lets this message fail as if the handler had raised this, while the others of its list may succeed."""
        if not isinstance(failure, BaseException):
            raise TypeError(f"fail() takes an exception, not {failure!r}")
        self._fail(failure, [self])

    def __repr__(self) -> str:
        return f"<Message {self.id} of {self.queue!r}, delivery {self.deliveries}>"


def check_unique_until(until: object) -> None:
    if until not in (None, "finished", "started"):
        raise ValueError(f"unique_until must be 'finished' or 'started', not {until!r}")


def _small_json(kind: str, value: Any) -> bytes:
    text = to_json(value)
    if value is None or len(text) > _PROGRESS_MAX_BYTES:
        raise ValueError(f"a {kind} must be a value of at most {_PROGRESS_MAX_BYTES} bytes as JSON, and not None")
    return text


def encode_properties(properties: Mapping[str, Any] | None) -> dict[str, Any] | None:
    return None if properties is None else {name: _encode(value) for name, value in properties.items()}


def _encode(value: Any) -> Any:
    if isinstance(value, bytes | bytearray):
        return {"type": "binary", "value": base64.b64encode(value).decode()}
    return {"type": "number", "value": str(value)} if isinstance(value, Decimal) else value


def decode_properties(properties: dict[str, Any]) -> dict[str, Any]:
    return {name: _decode(value) for name, value in properties.items()}


def _decode(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    kind, plain = value["type"], value["value"]
    if kind == "binary":
        return base64.b64decode(plain)
    if kind == "number":
        return Decimal(plain)
    return float(plain) if kind in ("float", "double") else plain
