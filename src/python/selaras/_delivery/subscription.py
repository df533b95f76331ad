"""The subscription through which all workers of a client receive, over a link."""

from __future__ import annotations

import uuid
from collections.abc import Sequence
from functools import partial
from typing import Any

from .._errors import SelarasError
from .._network.link import DECLINED, Link
from .._network.responses import NoResponse, Push, Reply, Request
from .._support.threads import now
from .._transport.transport import Way
from .._values import batches, to_json
from .grants import Carrier, Grant, Result, Surroundings, parse_results

_WAIT_SECONDS = 30
_TICK_SECONDS = 1
_SILENT_TICKS = 5
"""Silence is counted in ticks, so that a pause of this process is not blamed on the node."""
_ENDING_SECONDS = 2
_ACCEPTED_SECONDS = 5
_GRANTS_PER_NOTE = 100
_NOTE_BYTES = 128 << 10
"""Only a single grant can make a note longer than this."""


class Subscription(Carrier):
    def __init__(self, way: Way, link: Link, surroundings: Surroundings) -> None:
        super().__init__(way, surroundings)
        self._link = link
        self._id = uuid.uuid4().hex
        self._call_id: int | None = None
        self._authorization = ""
        self._grants: dict[int, Grant] = {}
        self._carried: set[Grant] = set()
        """Those that only an acknowledgement has taken to the node."""
        self._unsent: dict[Grant, None] = {}
        self._known: dict[int, list[dict[str, Any]]] = {}
        """The queues that the node has for each pool."""
        self._quiet_ticks = 0
        self._has_heard = self._is_retired = self._has_ended = False

    def give(self, grant: Grant) -> None:
        self._carried.discard(grant)
        self._grants[grant.pool] = grant
        if not self._unsent:
            self._loop.post(self._flush)
        self._unsent[grant] = None

    def can_carry(self, grant: Grant) -> bool:
        return self._known.get(grant.pool) is grant.queues

    def carry(self, grant: Grant) -> dict[str, Any]:
        self._grants[grant.pool] = grant
        self._carried.add(grant)
        return {"credit": {"subscription": self._id, **grant.to_json(_WAIT_SECONDS, with_queues=False)}}

    def hurry(self, grant: Grant, is_stop: bool) -> None:
        if grant in self._unsent and self._known.get(grant.pool) is not grant.queues:  # so nothing has carried it
            del self._unsent[grant]
            return self._grants.pop(grant.pool).end(Result())
        if grant in self._carried:
            self.give(grant)
        self._flush()
        self._note({"end": [{"pool": grant.pool, "number": grant.number}]})

    def drop(self, pool: int) -> None:
        if self._known.pop(pool, None):
            self._note({"drop": [pool]})

    def retire(self) -> None:
        if self._is_retired:
            return
        self._is_retired = True
        if self._call_id is None:
            return self._end(None)
        self._link.end_wait(self._call_id)
        self._loop.later(_ENDING_SECONDS, self._expect_end)

    def _expect_end(self) -> None:
        if not self._has_ended and self._is_receiving():
            self._loop.later(_ENDING_SECONDS, self._expect_end)
        else:
            self._break("the subscription has not ended in time")

    def _is_receiving(self) -> bool:
        """A large result is a sign of life. If the link stalls in the middle of one, its pings end it."""
        return self._call_id is not None and self._link.is_receiving(self._call_id)

    def _flush(self) -> None:
        grants, self._unsent = [it for it in self._unsent if self._grants.get(it.pool) is it], {}
        entries = [it.to_json(_WAIT_SECONDS, not self.can_carry(it), self._call_id is not None) for it in grants]
        self._known.update((grant.pool, grant.queues) for grant in grants)
        for credit in batches(entries, _GRANTS_PER_NOTE, _NOTE_BYTES):
            if self._call_id is None:
                self._open(credit)
            else:
                self._note({"credit": credit})

    def _open(self, credit: list[dict[str, Any]]) -> None:
        self._authorization = self.way.authorization
        self._call_id = self._link.start(
            Request("POST", "/receive", to_json({"subscription": self._id, "credit": credit}), self._authorization),
            lambda outcome: self._loop.post(partial(self._replied, outcome)),
            lambda text, pushes: self._loop.post(partial(self._heard, text, pushes)),
        )
        self._loop.later(_TICK_SECONDS, self._tick)

    def _note(self, note: dict[str, Any]) -> None:
        if self._call_id is not None and not self._is_retired:
            self._link.note(self._call_id, to_json(note))

    def _tick(self) -> None:
        if self._has_ended:
            return
        self._quiet_ticks = 1 if self._is_receiving() else self._quiet_ticks + 1
        if self._quiet_ticks > _SILENT_TICKS:
            return self._break("the subscription has fallen silent")
        self._loop.later(_TICK_SECONDS, self._tick)
        self._note({})
        for grant in self._grants.values():
            grant.is_accepted |= self._quiet_ticks == 1 and now() - grant.sent > _ACCEPTED_SECONDS
        for grant in [it for it in self._carried if now() - it.sent > _TICK_SECONDS]:  # the acknowledgement hangs
            self.give(grant)

    def _heard(self, text: bytes, pushes: Sequence[Push]) -> None:
        self._quiet_ticks, self._has_heard = 0, True
        if (results := parse_results(text, pushes)) is None:
            return self._break("a note is not JSON, or does not match its pushes")
        for each in results:
            grant = self._grants.get(each["pool"])
            if grant and grant.number == each["number"]:
                if "next_lease" in each:
                    grant.next_lease = each["next_lease"]
                    grant.received += each["responses"][0]["pushed"]
                else:
                    del self._grants[grant.pool]
                    self._carried.discard(grant)
                grant.end(self._result_of(self._without_outdated_refusals(each)))

    def _without_outdated_refusals(self, result: dict[str, Any]) -> dict[str, Any]:
        """A subscription keeps the token with which it was opened, so a newer token needs a new one."""
        responses = result.get("responses", [])
        others = [it for it in responses if it["status"] not in (401, 403)]
        if len(others) == len(responses) or self.way.authorization == self._authorization:
            return result
        self._on_trouble(self)
        return result | {"responses": others}

    def _replied(self, outcome: Reply | NoResponse) -> None:
        if self._has_ended:
            return
        if isinstance(outcome, NoResponse):
            return self._end(self._failure_of(outcome))
        if outcome.status == 200:
            return self._end(None)
        if outcome.status == DECLINED:
            return self._end(self.way.failure_of(NoResponse("the node has declined it", was_sent=False)))
        is_expired = outcome.status == 401 and not self._authorization
        if is_expired:  # a gateway has added the token to the handshake, and will add a newer one to the next
            self._link.retire()
        failure = self._failure_of(outcome, is_at_start=not (self._has_heard or is_expired))
        failure.may_have_been_applied = True
        self._end(failure)

    def _break(self, why: str) -> None:
        if not self._has_ended and self._call_id is not None:
            self._link.cancel(self._call_id)
            self._end(self._failure_of(NoResponse(TimeoutError(why), was_sent=True)))

    def _end(self, failure: SelarasError | None) -> None:
        self._has_ended = self._is_retired = True
        self._on_trouble(self)
        grants, self._grants = self._grants, {}
        self._carried.clear()
        for grant in grants.values():
            if failure:
                grant.fail(failure)
            else:
                grant.end(Result())
