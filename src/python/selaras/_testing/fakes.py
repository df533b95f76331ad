"""Stand-ins for the client and its messages."""

from __future__ import annotations

import json
import math
import threading
import uuid
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from typing import Any, NoReturn
from urllib.parse import unquote

from .._aio import AsyncSelaras
from .._client import Selaras
from .._locks.lease import Lease
from .._messages.interceptors import Interceptor
from .._messages.messages import Message, decode_properties, encode_properties
from .._network.responses import Request, Response
from .._support.threads import Flag, now
from .._transport.node import Node
from .._transport.transport import Transport
from .._values import given, to_json

_DONE = {"success": True}


class FakeMessage(Message):
    """A message for a handler. Its body has been through JSON, as a real one has."""

    def __init__(
        self,
        body: Any,
        *,
        id: str | None = None,
        queue: str = "test",
        deliveries: int = 1,
        key: str | None = None,
        name: str | None = None,
        priority: int = 4,
        properties: Mapping[str, Any] | None = None,
        job_id: str | None = None,
        last_checkpoint: Any = None,
    ) -> None:
        delivery = {"message": body, "message_id": id or uuid.uuid4().hex, "receipt": "", "deliveries": deliveries}
        delivery |= given(
            key=key, name=name, priority=priority, job_id=job_id, properties=encode_properties(properties)
        )
        delivery |= given(checkpoint=last_checkpoint)
        lease = Lease(f"the lease on the message {delivery['message_id']}", math.inf, now())
        super().__init__(lease, queue, json.loads(to_json(delivery)), self._note, self._record)
        self.checkpoints: list[Any] = []
        """Each checkpoint that the handler has saved."""
        self.failure: BaseException | None = None
        """What the handler has given to fail()."""
        self.reported: list[Any] = []
        """Each progress of a job."""

    def progress(self, value: Any) -> None:
        super().progress(value)
        if self._progress:
            self.reported.append(json.loads(self._progress))

    def on_cancel(self, listener: Callable[[], object]) -> None:
        """Calls the listener on the thread of the test."""
        if self._cancel:
            self._cancel.listen(listener)

    def request_cancel(self) -> None:
        """Lets the job be cancelled."""
        if not self._cancel:
            raise ValueError("only a message with a job_id can be cancelled")
        self._cancel.set()

    def on_lost(self, listener: Callable[[], object]) -> None:
        """Calls the listener on the thread of the test, so that this need not wait for it."""
        self._listen(listener)

    def lose(self) -> None:
        """Lets the lease be lost."""
        self._lease.lose("the test has ended its lease")

    def _record(self, message: Message, checkpoint: bytes) -> None:
        self.checkpoints.append(json.loads(checkpoint))

    def _note(self, failure: BaseException, messages: list[Message]) -> None:
        self.failure = self.failure or failure


@dataclass(frozen=True)
class Sent:
    """A message that was sent to a queue or published to a topic. Its durations are seconds."""

    body: Any
    queue: str | None = None
    topic: str | None = None
    key: str | None = None
    name: str | None = None
    delay: float | None = None
    ttl: float | None = None
    priority: int | None = None
    dedup_id: str | None = None
    properties: dict[str, Any] = field(default_factory=dict)
    job_id: str | None = field(default=None, compare=False)
    unique_until: str | None = None


class FakeSelaras(Selaras):
    """Stands in for the client, and records what a handler does with it.

    It checks arguments and converts values as the client does. But it grants every lock, checks no fence, lets no value
    expire, and delivers no message. So no job ends. The last step of a join counts as sent when that is sealed.
    """

    def __init__(self, *, interceptors: Sequence[Interceptor] = ()) -> None:
        self._node = node = _RecordingNode()
        self._use(Transport([node], lambda: None, False, 10), None, interceptors)
        self.sent = node.sent
        """The messages, in the order of their calls."""
        self.locked = node.locked
        """The resources of all locks that were acquired."""
        self.reruns = node.reruns
        """The queue and id of each job that was rerun."""
        self.cached = node.cached
        """The values of the cache. A test may fill it beforehand."""

    def _start_worker(self, *ignored: object) -> NoReturn:
        raise TypeError("FakeSelaras runs no worker; call the handler with a FakeMessage, or use a real node")


class AsyncFakeSelaras(AsyncSelaras):
    """Is to AsyncSelaras what FakeSelaras is to Selaras."""

    def __init__(self, *, interceptors: Sequence[Interceptor] = ()) -> None:
        fake = FakeSelaras(interceptors=interceptors)
        self._use(fake)
        self.sent, self.locked, self.cached, self.reruns = fake.sent, fake.locked, fake.cached, fake.reruns


class _RecordingNode(Node):
    def __init__(self) -> None:
        super().__init__("FakeSelaras", None)
        self._mutex = threading.Lock()
        self._versions: dict[str, int] = {}
        self._joins: dict[tuple[str, str], dict[str, Any]] = {}
        self.sent: list[Sent] = []
        self.locked: list[str] = []
        self.reruns: list[tuple[str, str]] = []
        self.cached: dict[str, Any] = {}
        self.outcome: dict[str, Any] | None = None
        """The record of its only job, once that has run inline."""

    def ask(
        self, request: Request, timeout: float, cancel: Flag, wait: float = 0, on_overdue: object = None
    ) -> Response:
        method, path, data, *_ = request
        if self.outcome:
            return Response(200, self.outcome, 0)
        if path.startswith("/job/") and "?wait_ms=" in path:
            raise TypeError("FakeSelaras runs no job, so none has a result; use a real node")
        with self._mutex:
            answer = self._answer(method, path.partition("?")[0], json.loads(data or "{}"))
        return Response(answer.get("status", 200), answer, 0)

    def _answer(self, method: str, path: str, body: dict[str, Any]) -> dict[str, Any]:
        match [method, *map(unquote, path.split("/")[1:])]:
            case ["POST", "queue", "produce", queue]:
                return self._store(body, queue, None)
            case ["POST", "topic", "publish", topic]:
                return self._store(body, None, topic)
            case ["POST", "lock"]:
                return self._grant(body["resource_id"])
            case ["POST", "semaphore", resource]:
                return self._grant(resource)
            case ["POST", "cache"]:
                return self._write(body)
            case ["GET" | "DELETE", "cache", key]:
                return self._read(key, method == "DELETE")
            case ["PUT", "join", queue, join]:
                self._joins[queue, join] = body
                return {}
            case ["POST", "join", _, _, "parts"]:
                parts = body["parts"]
                return {"results": [self._store(it, it["queue"], None) if "message" in it else _DONE for it in parts]}
            case ["POST", "join", queue, join, "seal"]:
                last = self._joins.pop((queue, join))
                return self._store(last, queue, None) if "message" in last else {}
            case ["POST", "job", _, _, "cancel"]:
                return {"state": "cancelled"}
            case ["POST", "job", queue, job, "rerun"]:
                duplicate = (queue, job) in self.reruns
                self.reruns += [] if duplicate else [(queue, job)]
                return {"job_id": f"{job}~rerun", "duplicate": duplicate}
            case ["GET", "job", queue, job]:
                record = {"queue": queue, "job_id": job, "state": "waiting", "deliveries": 0, "created_at": 0}
                return record | {"part_of": [{"queue": queue, "job_id": "join"}]}
            case ["PUT" | "PATCH", *_] | ["POST", "unlock"] | ["POST", "lock", "renew"]:
                return {}
        raise TypeError(f"FakeSelaras does not know {method} {path}; use a real node")

    def _store(self, body: dict[str, Any], queue: str | None, topic: str | None) -> dict[str, Any]:
        if "messages" in body:
            return {"results": [self._store(entry, queue, topic) for entry in body["messages"]]}
        options: dict[str, Any] = {name: body.get(name) for name in ("key", "name", "priority", "dedup_id", "job_id")}
        options |= {name: body[f"{name}_ms"] / 1000 for name in ("delay", "ttl") if f"{name}_ms" in body}
        options["properties"] = decode_properties(body.get("properties", {}))
        if isinstance(name := options["name"], dict):
            options |= {"name": name["unique"], "unique_until": name["until"]}
            for number, it in enumerate(self.sent, 1):
                if it.job_id and (it.queue, it.name) == (queue, name["unique"]):
                    return {"success": True, "message_id": str(number), "job_id": it.job_id, "duplicate": True}
        self.sent.append(Sent(body["message"], queue, topic, **options))
        return {"success": True, "message_id": str(len(self.sent))} | given(job_id=body.get("job_id"))

    def _grant(self, resource: str) -> dict[str, Any]:
        self.locked.append(resource)
        return {"lock_id": uuid.uuid4().hex, "fencing_token": len(self.locked)}

    def _version(self, key: str) -> int:
        return self._versions.get(key, 1) if key in self.cached else 0

    def _write(self, body: dict[str, Any]) -> dict[str, Any]:
        key = body["key"]
        version = self._version(key)
        if body.get("if_version", version) != version:
            return {"status": 409, "title": "version conflict"}
        self.cached[key], self._versions[key] = body["value"], version + 1
        return {"version": version + 1}

    def _read(self, key: str, deletes: bool) -> dict[str, Any]:
        if key not in self.cached:
            return {"status": 404, "title": "not found", "version": 0}
        entry = {"value": json.loads(to_json(self.cached[key])), "version": self._version(key)}
        if deletes:
            del self.cached[key]
        return entry
