"""How workers receive without a link, as behind a gateway that blocks WebSocket."""

from __future__ import annotations

from dataclasses import dataclass, field
from functools import partial

from .._errors import SelarasError
from .._network.responses import NoResponse, Reply, Request
from .._support.threads import Cancelled, Flag, now, run_pooled_or_here
from .._transport.transport import Way
from .._values import to_json
from .grants import Carrier, Grant, Interrupted, Result, Surroundings, parse_results

_ANSWER_SECONDS = 5
_CALLS_MAX = 3
_COMMON_WAIT_SECONDS = 2
_SHORT_WAIT_SECONDS = 0.1


@dataclass(eq=False)
class _Poll:
    grants: list[Grant]
    wait: float
    cancel: Flag = field(default_factory=Flag)

    def fail(self, failure: SelarasError) -> None:
        for grant in self.grants:
            grant.fail(failure)


_Ending = Reply | NoResponse | Cancelled


class Polls(Carrier):
    """Up to three HTTP calls carry the grants of all pools."""

    def __init__(self, way: Way, surroundings: Surroundings) -> None:
        super().__init__(way, surroundings)
        self._open: set[_Poll] = set()
        self._waiting: list[Grant] = []
        self._deadline = 0.0

    def give(self, grant: Grant) -> None:
        self._waiting.append(grant)
        if len(self._waiting) == 1:
            self._loop.post(self._send)

    def hurry(self, grant: Grant, is_stop: bool) -> None:
        if grant in self._waiting:
            self._waiting.remove(grant)
            return grant.end(Result())
        for poll in self._open:
            if is_stop and all(it.is_ending for it in poll.grants):
                poll.cancel.set()

    def retire(self) -> None:
        grants, self._waiting = self._waiting, []
        for grant in grants:
            grant.end(Result())

    def _send(self) -> None:
        if not self._waiting or len(self._open) >= _CALLS_MAX:
            return
        grants, self._waiting = self._waiting, []
        if self._deadline - now() < _SHORT_WAIT_SECONDS:
            self._deadline = now() + _COMMON_WAIT_SECONDS
        # A call cannot be hurried, so it must not wait long if a queue that it skips may want messages any moment.
        skips = any(len(it.limits) < len(it.queues) for it in grants)
        is_last = sum(it.wait > _SHORT_WAIT_SECONDS for it in self._open) >= _CALLS_MAX - 1
        poll = _Poll(grants, _SHORT_WAIT_SECONDS if skips or is_last else self._deadline - now())
        for grant in grants:
            grant.sent = now()
        self._open.add(poll)
        body = to_json({"credit": [it.to_json(poll.wait, with_queues=True) for it in grants]})
        run_pooled_or_here(partial(self._ask, poll, Request("POST", "/receive", body, self.way.authorization)))

    def _ask(self, poll: _Poll, request: Request) -> None:
        """Blocks, and so runs outside the loop."""
        ending: _Ending
        try:
            ending = self.way.node.exchange(request, poll.wait + _ANSWER_SECONDS, poll.cancel, poll.wait)
        except (NoResponse, Cancelled) as failure:
            ending = failure
        except Exception as failure:
            ending = NoResponse(failure, was_sent=True)
        self._loop.post(partial(self._ended, poll, ending))

    def _ended(self, poll: _Poll, ending: _Ending) -> None:
        self._open.remove(poll)
        self._loop.post(self._send)
        if isinstance(ending, Cancelled):
            return poll.fail(Interrupted("the poll was cancelled", may_have_been_applied=True))
        if isinstance(ending, NoResponse) or ending.status != 200 or (results := parse_results(ending.text)) is None:
            return poll.fail(self._failure_of(ending))
        by_pool = {it["pool"]: it for it in results}
        for grant in poll.grants:
            grant.end(self._result_of(by_pool[grant.pool]) if grant.pool in by_pool else Result())
