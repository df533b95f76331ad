"""Messages on their way to a queue, and as a handler gets them."""

from __future__ import annotations

import base64
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import KW_ONLY, dataclass
from decimal import Decimal
from typing import Any, TypedDict

from ._errors import PartlySentError, SelarasError, error_of
from ._lease import Lease, Leased
from ._threads import Flag, now, task_cancel
from ._transport import Call, Transport, backoff
from ._values import Duration, Fence, fence_member, given, millis, to_json

_BATCH_MAX = 100
_BATCH_MAX_BYTES = 900_000


class MessageOptions(TypedDict, total=False):
    key: str | None
    name: str | None
    delay: Duration | None
    ttl: Duration | None
    priority: int | None
    dedup_id: str | None
    properties: Mapping[str, Any] | None
    traceparent: str | None
    tracestate: str | None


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


class Message(Leased):
    """One delivery of a message. Its lease is extended while the handler runs."""

    def __init__(self, lease: Lease, queue: str, delivery: dict[str, Any]) -> None:
        super().__init__(lease)
        self.queue = queue
        self.body: Any = delivery.get("message")
        self.id: str = delivery["message_id"]
        self.deliveries: int = delivery["deliveries"]
        self.key: str | None = delivery.get("key")
        self.name: str | None = delivery.get("name")
        self.priority: int = delivery.get("priority", 4)
        self.expires_at_ms: int | None = delivery.get("expires_at")
        self.properties = {name: _decode(value) for name, value in delivery.get("properties", {}).items()}
        self.traceparent: str | None = delivery.get("traceparent")
        self.tracestate: str | None = delivery.get("tracestate")

    def __repr__(self) -> str:
        return f"<Message {self.id} of {self.queue!r}, delivery {self.deliveries}>"


def encode_properties(properties: Mapping[str, Any] | None) -> dict[str, Any] | None:
    return None if properties is None else {name: _encode(value) for name, value in properties.items()}


def _encode(value: Any) -> Any:
    if isinstance(value, bytes | bytearray):
        return {"type": "binary", "value": base64.b64encode(value).decode()}
    return {"type": "number", "value": str(value)} if isinstance(value, Decimal) else value


def _decode(value: Any) -> Any:
    if not isinstance(value, dict):
        return value
    kind, plain = value["type"], value["value"]
    if kind == "binary":
        return base64.b64decode(plain)
    if kind == "number":
        return Decimal(plain)
    return float(plain) if kind in ("float", "double") else plain


def _entry(message: Outgoing) -> dict[str, Any]:
    return {"message": message.body} | given(
        key=message.key,
        name=message.name,
        delay_ms=millis("delay", message.delay),
        ttl_ms=millis("ttl", message.ttl),
        priority=message.priority,
        dedup_id=message.dedup_id,
        properties=encode_properties(message.properties),
        traceparent=message.traceparent,
        tracestate=message.tracestate,
    )


def send_one(transport: Transport, path: str, message: Outgoing, fence: Fence | None) -> str:
    return str(transport.send(Call("POST", path, _entry(message) | given(fence=fence_member(fence))))["message_id"])


def send_many(transport: Transport, path: str, messages: Iterable[Any], fence: Fence | None) -> list[str]:
    if isinstance(messages, str | bytes | Mapping):
        raise TypeError("messages must be a list of messages")
    entries = [_entry(each if isinstance(each, Outgoing) else Outgoing(each)) for each in messages]
    results: list[str | SelarasError] = []
    for batch in list(_batches(entries)):
        results += _send_batch(transport, path, batch, fence)
        errors = [result for result in results[-len(batch) :] if isinstance(result, SelarasError)]
        if errors:
            raise _failure(results, errors, len(entries))
    return [str(result) for result in results]


def _batches(entries: list[dict[str, Any]]) -> Iterator[list[dict[str, Any]]]:
    batch: list[dict[str, Any]] = []
    total = 0
    for entry in entries:
        size = len(to_json(entry))
        if batch and (len(batch) == _BATCH_MAX or total + size > _BATCH_MAX_BYTES):
            yield batch
            batch, total = [], 0
        batch.append(entry)
        total += size
    if batch:
        yield batch


def _send_batch(
    transport: Transport, path: str, batch: list[dict[str, Any]], fence: Fence | None
) -> list[str | SelarasError]:
    """Sends again those messages that found no room, until the timeout has passed since one was stored."""
    results: dict[int, str | SelarasError] = {}
    unsent = list(range(len(batch)))
    rounds, end = 0, now() + transport.timeout
    while unsent:
        # only a call with a single message may be as large as its queue allows
        members = batch[unsent[0]] if len(unsent) == 1 else {"messages": [batch[index] for index in unsent]}
        try:
            answer = transport.send(Call("POST", path, members | given(fence=fence_member(fence))))
        except SelarasError as failure:
            results.update(dict.fromkeys(unsent, failure))
            break
        outcomes = dict(zip(unsent, answer.get("results", [answer]), strict=True))
        results.update({index: it["message_id"] if it["success"] else error_of(it) for index, it in outcomes.items()})
        unsent = [index for index, outcome in outcomes.items() if outcome.get("status") == 429]
        if len(unsent) < len(outcomes):
            rounds, end = 0, now() + transport.timeout
        elif now() >= end:
            break
        if unsent:
            rounds += 1
            (task_cancel.get() or Flag()).sleep(backoff(rounds))
    return [results[index] for index in range(len(batch))]


def _failure(results: list[str | SelarasError], errors: list[SelarasError], total: int) -> SelarasError:
    stored, first = len(results) - len(errors), errors[0]
    if not stored and all(error is first for error in errors):
        return first
    is_unknown = any(error.may_have_been_applied for error in errors)
    partly = PartlySentError(f"{stored} of {total} messages are stored: {first}", first.problem, is_unknown)
    partly.results = results + [SelarasError("not sent, since an earlier message has failed")] * (total - len(results))
    partly.__cause__ = first
    return partly
