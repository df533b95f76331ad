"""How workers receive without a subscription: behind a gateway that blocks WebSocket, or from a 0.9 node."""

from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass, field
from functools import partial
from urllib.parse import quote, urlencode

from .._errors import SelarasError
from .._network.link import DECLINED
from .._network.pushes import with_messages
from .._network.responses import NoResponse, Reply, Request, Unreadable
from .._support.threads import Cancelled, Flag, now, run_pooled_or_here
from .._transport.transport import Way
from .._values import given, segment, to_json
from .grants import UNSUPPORTED, Carrier, Grant, Interrupted, Result, Surroundings, parse_results

_ANSWER_SECONDS = 5
_CALLS_MAX = 3
_COMMON_WAIT_SECONDS = 2
_SHORT_WAIT_SECONDS = 0.1
_QUEUE_WAIT_SECONDS = 5


@dataclass(eq=False)
class _Poll:
    grants: list[Grant]
    wait: float
    cancel: Flag = field(default_factory=Flag)
    began: float = field(default_factory=now)


_Ending = Reply | NoResponse | Cancelled


class _Polls(Carrier):
    def __init__(self, way: Way, surroundings: Surroundings) -> None:
        super().__init__(way, surroundings)
        self._open: set[_Poll] = set()

    def _ask_on_thread(self, poll: _Poll, request: Request, then: Callable[[_Poll, _Ending], None]) -> None:
        def ask() -> None:
            ending: _Ending
            try:
                ending = node.exchange(request, poll.wait + _ANSWER_SECONDS, poll.cancel, poll.wait)
            except (NoResponse, Cancelled) as failure:
                ending = failure
            except Exception as failure:
                ending = NoResponse(failure, was_sent=True)
            self._loop.post(partial(then, poll, ending))

        node = self.way.node
        run_pooled_or_here(ask)

    def _failure_in(self, ending: _Ending) -> SelarasError:
        if isinstance(ending, Cancelled):
            return Interrupted("the poll was cancelled", may_have_been_applied=True)
        try:
            return self._failure_of(ending.parse() if isinstance(ending, Reply) else ending)
        except NoResponse as garbled:
            return self._failure_of(garbled)


class SharedPolls(_Polls):
    """Up to three HTTP calls carry the grants of all pools."""

    def __init__(self, way: Way, surroundings: Surroundings) -> None:
        super().__init__(way, surroundings)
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
            grant.sent = poll.began
        self._open.add(poll)
        body = to_json({"credit": [it.to_json(poll.wait, with_queues=True) for it in grants]})
        self._ask_on_thread(poll, Request("POST", "/receive", body, self.way.authorization), self._ended)

    def _ended(self, poll: _Poll, ending: _Ending) -> None:
        self._open.remove(poll)
        self._loop.post(self._send)
        if isinstance(ending, Reply) and ending.status in UNSUPPORTED:
            self._on_trouble(self, True)
            results = []
        elif isinstance(ending, Reply) and ending.status == 200 and (parsed := parse_results(ending.text)) is not None:
            results = parsed
        else:
            failure = self._failure_in(ending)
            for grant in poll.grants:
                grant.fail(failure)
            return
        by_pool = {it["pool"]: it for it in results}
        for grant in poll.grants:
            grant.end(self._result_of(by_pool[grant.pool]) if grant.pool in by_pool else Result())


class QueuePolls(_Polls):
    """Each grant is a consume call. On a link, these need neither connections nor threads."""

    is_per_queue = True
    _is_watching = False

    def give(self, grant: Grant) -> None:
        [queue] = [it for it in grant.queues if it["queue"] in grant.limits]
        # The response does not say when its leases began, so the wait counts towards them.
        poll = _Poll([grant], min(_QUEUE_WAIT_SECONDS, queue["visibility_ms"] / 3000) if grant.may_wait else 0)
        query = {"wait_ms": round(1000 * poll.wait), "max": grant.most, "poll_id": grant.poll_id}
        query |= {name: queue[name] for name in ("consumer", "visibility_ms")}
        path = f"/queue/consume/{segment(queue['queue'])}?{urlencode(query, quote_via=quote)}"
        body = to_json(given(selector=queue.get("selector")))
        request = Request("POST", path, body, self.way.authorization, is_poll=True)
        self._open.add(poll)
        if (link := self.way.link) and link.takes(request):
            call_id = link.start(request, lambda it: self._loop.post(partial(self._replied, poll, request, it)))
            poll.cancel.listen(partial(link.cancel, call_id))
        else:
            self._ask_on_thread(poll, request, self._ended)
        if not self._is_watching:
            self._watch()

    def hurry(self, grant: Grant, is_stop: bool) -> None:
        for poll in [it for it in self._open if it.wait and grant in it.grants]:
            self._give_up(poll, Cancelled())

    def _watch(self) -> None:
        for poll in [it for it in self._open if now() > it.began + it.wait + _ANSWER_SECONDS]:
            self._give_up(poll, NoResponse(TimeoutError("timed out"), was_sent=True))
        self._is_watching = bool(self._open)
        if self._is_watching:
            self._loop.later(1, self._watch)

    def _give_up(self, poll: _Poll, ending: _Ending) -> None:
        poll.cancel.set()
        self._ended(poll, ending)

    def _replied(self, poll: _Poll, request: Request, ending: _Ending) -> None:
        if isinstance(ending, Reply) and ending.status == DECLINED and poll in self._open:
            self._ask_on_thread(poll, request, self._ended)
        else:
            self._ended(poll, ending)

    def _ended(self, poll: _Poll, ending: _Ending) -> None:
        if poll not in self._open:
            return
        self._open.remove(poll)
        [grant] = poll.grants
        if not isinstance(ending, Reply) or ending.status >= 300:
            return grant.fail(self._failure_in(ending))
        try:
            body = with_messages(ending.parse().body, ending.pushes)
        except Unreadable as failure:
            return grant.fail(failure)
        except NoResponse as garbled:
            return grant.fail(self._failure_in(garbled))
        grant.end(Result(dict.fromkeys(grant.limits, body), is_answer=True))
