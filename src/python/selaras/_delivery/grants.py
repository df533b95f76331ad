"""Credit for messages, and what comes of it. docs/reference/receive.md describes the protocol."""

from __future__ import annotations

import re
import uuid
from abc import ABC, abstractmethod
from collections.abc import Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from .._errors import SelarasError, describe, error_of
from .._network.pushes import with_messages
from .._network.responses import NoResponse, Push, Reply, Response, Unreadable, parse_json
from .._support.threads import now
from .._transport.transport import Way
from .loop import Loop

Outcome = dict[str, Any] | SelarasError
"""What a consume call would have returned or raised."""

_ROUTE_ADVICE = "; workers need this route, so a gateway must forward it"
_CLOCK_MARGIN = 0.999
_BODY_DEPTH = 6
_STRINGS_AND_BRACKETS = re.compile(rb'"[^"\\]*(?:\\.[^"\\]*)*"|[][{}]')


class Interrupted(SelarasError):
    """The client itself has cut off a poll, whose messages must be withdrawn."""


@dataclass(frozen=True)
class Result:
    """Without arguments, it returns a grant that has leased nothing."""

    outcomes: dict[str, Outcome] = field(default_factory=dict)
    is_answer: bool = False
    """Whether a node has looked at the queues."""
    waited: float = 0
    pauses: dict[str, float] = field(default_factory=dict)
    """The Retry-After of each queue that has one."""
    is_last: bool = True

    def shows_success(self) -> bool:
        return self.is_answer and (not self.outcomes or any(isinstance(it, dict) for it in self.outcomes.values()))


@dataclass(eq=False)
class Grant:
    pool: int
    number: int
    most: int
    """A total, which grows while the grant stands."""
    queues: list[dict[str, Any]]
    """The same list for as long as the pool's queues do not change."""
    limits: dict[str, int]
    """The most messages of each queue that is not skipped."""
    on_result: Callable[[Grant, Result], None]
    concurrency: int | None = None
    """The size of a worker pool, which the console shows."""
    may_stand: bool = False
    received: int = 0
    next_lease: int = 0
    """Where a withdrawal begins. It is 0 until a result has left the grant open."""
    poll_id: str = field(default_factory=lambda: uuid.uuid4().hex)
    sent: float = field(default_factory=now)
    is_ending: bool = False
    is_accepted: bool = False
    """Whether it has been open for so long that the node cannot have refused a queue."""

    def to_json(self, wait: float, with_queues: bool, in_note: bool = False) -> dict[str, Any]:
        members: dict[str, Any] = {"pool": self.pool, "number": self.number, "poll_id": self.poll_id, "max": self.most}
        if self.may_stand and in_note:  # a 0.10 node ignores it there, but refuses it in a call to /receive
            members["standing"] = True
        if self.next_lease:
            return members
        members["wait_ms"] = max(0, round(1000 * wait)) if self.limits else 0
        if with_queues and self.concurrency:
            members["concurrency"] = self.concurrency
        limits = {it["queue"]: limit for it in self.queues if (limit := self.limits.get(it["queue"], 0)) < self.most}
        return members | ({"limits": limits} if limits else {}) | ({"queues": self.queues} if with_queues else {})

    def lease_start(self, result: Result) -> float:
        return min(self.sent + _CLOCK_MARGIN * result.waited, now())

    def end(self, result: Result) -> None:
        self.on_result(self, result)

    def fail(self, failure: SelarasError) -> None:
        self.end(Result(dict.fromkeys(self.limits, failure)))


@dataclass(frozen=True)
class Surroundings:
    loop: Loop
    on_trouble: Callable[[Carrier], None]
    """Is told of a carrier that takes no more grants."""
    on_doubt: Callable[[], None]
    """Is told that one queue has failed. The others go on, but another node may now be the best."""


class Carrier(ABC):
    """Takes grants to one node, and gives each exactly one last result. Only the loop calls it."""

    def __init__(self, way: Way, surroundings: Surroundings) -> None:
        self.way = way
        self._loop = surroundings.loop
        self._on_trouble = surroundings.on_trouble
        self._on_doubt = surroundings.on_doubt

    @abstractmethod
    def give(self, grant: Grant) -> None: ...

    @abstractmethod
    def hurry(self, grant: Grant, is_stop: bool) -> None:
        """Asks for the result now, because other queues want messages, or with `is_stop` none does any more."""

    def can_carry(self, grant: Grant) -> bool:
        """Whether an acknowledgement can take this grant to the node."""
        return False

    def carry(self, grant: Grant) -> dict[str, Any]:
        """Returns the fields for that acknowledgement. When it has ended, give() must follow."""
        return {}

    def drop(self, pool: int) -> None:  # noqa: B027
        """Forgets a pool that has no open grant."""

    def retire(self) -> None:  # noqa: B027
        """No more grants follow."""

    def _failure_of(self, ending: Reply | NoResponse, is_at_start: bool = True) -> SelarasError:
        """Returns why a whole call has failed.

        A refusal can stop a new worker. So the workers get it as their own only if it concerns the token with which
        the call began, and not the route or one of the other grants.
        """
        try:
            outcome = ending.parse() if isinstance(ending, Reply) else ending
        except NoResponse as garbled:
            outcome = garbled
        if self.way.judge(outcome):
            self._on_trouble(self)
        if isinstance(ending, NoResponse):
            return self.way.failure_of(ending)
        status = ending.status
        if isinstance(outcome, Response) and (status >= 500 or status == 429 or (status in (401, 403) and is_at_start)):
            return error_of(outcome.body, status >= 500 and outcome.body.get("may_have_been_applied", True))
        why = describe(outcome.body) if isinstance(outcome, Response) else str(outcome)
        advice = _ROUTE_ADVICE if status in (404, 405) else ""
        return self.way.failure_of(NoResponse(why + advice, was_sent=not 400 <= status < 500))

    def _result_of(self, result: dict[str, Any]) -> Result:
        outcomes: dict[str, Outcome] = {}
        pauses = {it["queue"]: float(it["retry_after"]) for it in result.get("responses", ()) if "retry_after" in it}
        for response in result.get("responses", ()):
            queue, status, body = response["queue"], response["status"], response["body"]
            outcomes[queue] = body if status < 300 else error_of(body, status >= 500)
            if status >= 300 and self.way.judge(Response(status, body, 0)):
                self._on_doubt()
        return Result(outcomes, True, result.get("waited_ms", 0) / 1000, pauses, "next_lease" not in result)


def parse_results(text: bytes, pushes: Sequence[Push] = ()) -> list[dict[str, Any]] | None:
    """A message that Python cannot read makes the body of its own response an error, and spares the others."""
    try:
        note = parse_json(text)
    except Unreadable:
        outline, bodies = _without_bodies(text)
        note = parse_json(outline)
        for response in (it for result in note["results"] for it in result.get("responses", ())):
            try:
                response["body"] = parse_json(bodies[response["body"]])
            except Unreadable as failure:
                response["body"] = failure
    if not isinstance(note, dict):
        return None
    results: list[dict[str, Any]] = note.get("results", [])
    taken = 0
    for response in (it for result in results for it in result.get("responses", ()) if "pushed" in it):
        own, taken = pushes[taken : taken + response["pushed"]], taken + response["pushed"]
        try:
            if response["status"] < 300 and isinstance(response["body"], dict):
                response["body"] = with_messages(response["body"], own)
        except Unreadable as failure:
            response["body"] = failure
    return results if taken == len(pushes) else None


def _without_bodies(text: bytes) -> tuple[bytes, list[bytes]]:
    """Replaces the body of each response with its index in the returned list."""
    outline, bodies = bytearray(), list[bytes]()
    depth = start = 0
    for token in _STRINGS_AND_BRACKETS.finditer(text):
        if token[0] in b"[{":
            depth += 1
            if depth == _BODY_DEPTH:
                outline += b"%b%d" % (text[start : token.start()], len(bodies))
                start = token.start()
        elif token[0] in b"]}":
            if depth == _BODY_DEPTH:
                bodies.append(text[start : token.end()])
                start = token.end()
            depth -= 1
    return bytes(outline) + text[start:], bodies
