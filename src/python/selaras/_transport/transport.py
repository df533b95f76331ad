"""Sends a call to one node after the other, with a request id that makes the repetitions safe."""

from __future__ import annotations

import math
import os
import random
import uuid
from collections import deque
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager, nullcontext
from dataclasses import dataclass
from typing import Any

from .._errors import SelarasError, UnavailableError, describe, error_of
from .._network.late_replies import LateReplies
from .._network.link import Link
from .._network.responses import NoResponse, Request, Response
from .._support.pending import Pending
from .._support.threads import Cancelled, Flag, backoff, now, task_cancel
from .._values import to_json
from .budget import RepeatBudget
from .node import PROBE, Node
from .preferred import PreferredNode
from .route import Route
from .routing import Policy, meaning_of

_ATTEMPT_SECONDS = 3
_AFTER_WAIT_SECONDS = 5
_UNSHARED_SECONDS = 5
_UNSHARED_PATHS_MAX = 1000
_REPEAT_MAX_SECONDS = 240
"""The cluster remembers a request id for five minutes. A later repetition could take effect a second time."""
_MASTER_PATHS = ("/queue/", "/topic/", "/job/", "/join/")
_RENEWAL_PATHS = ("/lock/renew", "/queue/extend/", "/queue/heartbeat/")


class Series:
    """Numbers the ids of calls that follow each other, so that the cluster keeps only the latest response."""

    def __init__(self) -> None:
        self.owner = os.getpid()
        self._name = uuid.uuid4().hex
        self._number = 0

    def next_id(self) -> str:
        self._number += 1
        return f"series~{self._name}~{self._number}"


@dataclass(frozen=True)
class Call:
    method: str
    path: str
    body: dict[str, Any] | bytes | None = None
    """An object, or its JSON."""
    wait: float = 0
    """For how many seconds the call may wait at a node."""
    needs_id: bool = True
    """False if a repetition does no harm."""
    once: bool = False
    """Whether the call ends with its first attempt."""
    persists_until: Flag | None = None
    """Until this is set, an unknown outcome postpones the timeout, since only the same request id can reveal it."""
    is_shared: bool = False
    """Whether the call is that of several callers, and so leaves it to each of them to wait for room."""
    has_several: bool = False
    """Whether the call has entries that could each have a call of their own."""
    token: str | None = None
    """The token, if its function was asked already. Only a shared call keeps it beyond the first attempt."""
    is_strict_write: bool = False
    """Other cache calls stay with the usual node, which has the copies."""

    @property
    def policy(self) -> Policy:
        """Renewals must not be late, and each node has its own cache."""
        if self.once or self.wait:
            return "once" if self.once else "patient"
        is_cache_read = self.method == "GET" and self.path.startswith("/cache/")
        return "free" if is_cache_read or self.path.startswith(_RENEWAL_PATHS) else "budgeted"

    def encode(self, request_id: str | None) -> tuple[str, bytes | None]:
        data = to_json(self.body) if isinstance(self.body, dict) else self.body
        if request_id is None:
            return self.path, data
        if data is None:
            return f"{self.path}{'&' if '?' in self.path else '?'}request_id={request_id}", None
        if isinstance(self.body, dict) and ("request_id" in self.body or not self.body):
            return self.path, to_json({**self.body, "request_id": request_id})
        return self.path, b'%b,"request_id":"%b"}' % (data[:-1], request_id.encode())


@dataclass(frozen=True)
class Way:
    """The node from which workers receive for now, and how they reach it."""

    node: Node
    link: Link | None
    authorization: str

    def judge(self, outcome: Response | NoResponse) -> bool:
        """Notes the failure of a poll or subscription. Returns whether a new way is needed."""
        if isinstance(outcome, NoResponse):
            self.node.note_failure()
            return True
        meaning = meaning_of(outcome.status, outcome.body.get("title"))
        if meaning in ("decided", "limited"):
            self.node.note_answer(is_limited=meaning == "limited")
        else:
            self.node.note_failure()
            self.node.note_server_error()
        return meaning != "decided"

    def failure_of(self, failure: NoResponse) -> UnavailableError:
        error = UnavailableError(f"POST /receive has failed at {self.node.address}: {failure}", None, failure.was_sent)
        error.__cause__ = failure
        return error


class Transport:
    def __init__(
        self, nodes: Sequence[Node], token: Callable[[], str | None], has_token_function: bool, timeout: float
    ) -> None:
        if not nodes:
            raise ValueError("nodes must name at least one node")
        self._nodes = nodes
        self._usual = random.SystemRandom().randrange(len(self._nodes))
        self._preferred = PreferredNode(nodes)
        self._token = token
        self._idle_series: deque[Series] = deque(maxlen=1024)
        self._unshared_until: dict[str, float] = {}
        self._budget = RepeatBudget()
        self.pending = Pending("calls")
        self.node_count = len(nodes)
        self.has_token_function = has_token_function
        self.timeout = timeout
        self.last_decision = now()

    def close(self) -> None:
        self._preferred.close()
        for node in self._nodes:
            node.close()

    def token_of_caller(self) -> str | None:
        """Asks the function for the token. Returns None if it fails, which a call reports."""
        try:
            return self._token()
        except Exception:
            return None

    def way_to_master(self) -> Way:
        """Makes one attempt to reach the best node for queues."""
        route = Route(self._in_order(True), self._budget, "once", _ATTEMPT_SECONDS, math.inf)
        route.start()
        node = route.node
        try:
            authorization = self._authorization(None)
        except NoResponse as failure:
            raise Way(node, None, "").failure_of(failure) from failure
        self._preferred.refresh_if_due(authorization)
        try:
            link = node.link(authorization, now() + _ATTEMPT_SECONDS, Flag())
            if not (link or node.blocks_links()):
                raise NoResponse(TimeoutError("the link has not opened"), was_sent=False)
            if not link and node.health.is_failing:  # a silent node allows no link either
                node.exchange(PROBE, _ATTEMPT_SECONDS, Flag())
        except NoResponse as failure:
            node.note_failure()
            raise Way(node, None, "").failure_of(failure) from failure
        node.note_answer()
        return Way(node, link, authorization)

    def _in_order(self, prefers_master: bool) -> list[Node]:
        """The usual node is chosen at random, so that clients stay spread out."""
        nodes = [*self._nodes[self._usual :], *self._nodes[: self._usual]]
        if prefers_master and (master := self._preferred.index) is not None:
            nodes.remove(self._nodes[master])
            nodes.insert(0, self._nodes[master])
        return nodes

    def may_share(self, path: str) -> bool:
        """One unavailable partition fails a whole shared call. So after a 503, its path shares none until these end."""
        return now() >= self._unshared_until.get(path, 0)

    def _stop_sharing(self, path: str) -> None:
        if len(self._unshared_until) >= _UNSHARED_PATHS_MAX:
            self._unshared_until.clear()
        self._unshared_until[path] = now() + _UNSHARED_SECONDS

    @contextmanager
    def series(self) -> Iterator[Series]:
        """Lends a series that has no open call, and that no other process uses."""
        try:
            series = self._idle_series.pop()
        except IndexError:
            series = Series()
        if series.owner != os.getpid():
            series = Series()
        try:
            yield series
        finally:
            self._idle_series.append(series)

    def send(
        self, call: Call, timeout: float | None = None, cancel: Flag | None = None, series: Series | None = None
    ) -> dict[str, Any]:
        """Returns the body of a successful response. A call that waits may outlast the timeout."""
        timeout = self.timeout if timeout is None else timeout
        # A call with its own flag is part of something larger, whose owner decides when it ends.
        with nullcontext() if call.wait or cancel else self.pending.track():
            cancel = cancel or task_cancel.get() or Flag()
            if call.path.startswith(_RENEWAL_PATHS):
                return LateReplies().run(lambda flag: self._send_in_series(call, timeout, flag, series), cancel)
            return self._send_in_series(call, timeout, cancel, series)

    def _send_in_series(self, call: Call, timeout: float, cancel: Flag, series: Series | None) -> dict[str, Any]:
        if series or not call.needs_id:
            return self._repeat(call, timeout, cancel, series)
        with self.series() as lent:
            return self._repeat(call, timeout, cancel, lent)

    def _repeat(self, call: Call, timeout: float, cancel: Flag, series: Series | None) -> dict[str, Any]:
        end = now() + max(timeout, call.wait + min(timeout, _AFTER_WAIT_SECONDS))
        path, data = call.encode(series.next_id() if series else None)
        attempts, token = _Attempts(call), call.token
        prefers_master = call.is_strict_write or call.path.startswith(_MASTER_PATHS)
        patience = timeout if call.once else min(_ATTEMPT_SECONDS, timeout / 3)
        route = Route(self._in_order(prefers_master), self._budget, call.policy, patience, end)
        route.start()
        while True:
            if not attempts.may_have_been_applied:
                forgotten = now() + call.wait + _REPEAT_MAX_SECONDS
            elif series and now() > forgotten:
                raise attempts.error()
            if cancel.is_set():
                raise Cancelled
            # A shared call runs on a thread of the pool, where the function may not know the token of its callers.
            given, token = token, token if call.is_shared else None
            outcome: Response | NoResponse
            try:
                authorization = self._authorization(given)
                if prefers_master:
                    self._preferred.refresh_if_due(authorization)
                outcome = route.ask(Request(call.method, path, data, authorization), call.wait, cancel)
            except NoResponse as failure:
                outcome = failure.with_traceback(None)
                attempts.unanswered(route.node, failure)
            else:
                if outcome.status < 300:
                    self.last_decision = now()
                    return outcome.body
                if outcome.status == 503 and (call.has_several or not self.may_share(call.path)):
                    self._stop_sharing(call.path)
                # Callers cannot repeat alone what may have been applied, so the call itself needs a new token.
                is_expired = outcome.status == 401 and attempts.may_have_been_applied and token and token == call.token
                if is_expired and (token := self.token_of_caller()) and token != call.token:
                    continue
                attempts.refused(route.node, outcome)
            route.end = end = self._postponed(end, call, attempts, timeout)
            if isinstance(outcome, Response) and outcome.status == 429:
                cancel.sleep(max(0, min(attempts.pause_for_room(outcome), end - now())))
                if not route.start():
                    raise attempts.error()
                # A last attempt for room must not be cut short, or a full queue would look like an unknown outcome.
                route.end = max(end, now() + route.patience)
                if series and not attempts.may_have_been_applied:
                    path, data = call.encode(series.next_id())  # the old id would get the same refusal
            elif not route.go_on(outcome, cancel):
                raise attempts.error()

    def _postponed(self, end: float, call: Call, attempts: _Attempts, timeout: float) -> float:
        persists = attempts.may_have_been_applied and call.persists_until and not call.persists_until.is_set()
        if persists and (not call.has_several or self.may_share(call.path)):
            return now() + max(timeout, _ATTEMPT_SECONDS)
        return end

    def _authorization(self, given: str | None) -> str:
        try:
            token = (given or self._token() or "").strip()
        except Exception as failure:
            raise NoResponse(f"no token: {failure!r}", was_sent=False) from failure
        if not (token.isascii() and token.isprintable()):
            raise NoResponse("the token must be one line of ASCII", was_sent=False)
        return f"Bearer {token}" if token else ""


class _Attempts:
    """What the attempts of one call have shown so far."""

    def __init__(self, call: Call) -> None:
        self._call = call
        self._refusals = 0
        self._internal_errors = 0
        self._why = ""
        self._problem: dict[str, Any] | None = None
        self._untrusted: NoResponse | None = None
        self.may_have_been_applied = False

    def unanswered(self, node: Node, failure: NoResponse) -> None:
        self.may_have_been_applied |= failure.was_sent
        # The words of a node say most; then come a refused certificate, an error of the network, and a timeout.
        if not self._why or not (self._problem or self._untrusted or failure.is_silence):
            self._why = f"{node.address}: {failure}"
            self._untrusted = failure if failure.is_untrusted else None

    def refused(self, node: Node, response: Response) -> None:
        """Raises the problem unless another attempt may succeed."""
        status, problem = response.status, response.body
        self._problem, self._why = problem, f"{node.address}: {describe(problem)}"
        if status >= 500:
            self.may_have_been_applied |= problem.get("may_have_been_applied", True)
            self._internal_errors += status == 500
            if self._internal_errors > 1:
                raise error_of(problem, self.may_have_been_applied)
        elif status != 408:
            # Most refusals come after the node has looked for an earlier attempt. These come before.
            is_early = status in (401, 403, 429) and problem["title"] != "queue full"
            self.may_have_been_applied &= is_early
            # Splitting a shared call would multiply the load of an overloaded node.
            splits = self._call.is_shared and not (self.may_have_been_applied or problem.get("overloaded"))
            waits_not = self._call.once or splits
            if status != 429 or waits_not or problem.get("never_fits") or problem["title"] == "cache full":
                raise error_of(problem, self.may_have_been_applied)

    def pause_for_room(self, response: Response) -> float:
        self._refusals += 1
        if response.body["title"] in ("queue full", "topic full"):
            return backoff(self._refusals)
        return max(response.retry_after * random.uniform(1, 1.5), backoff(self._refusals))

    def error(self) -> SelarasError:
        if self._problem and self._problem.get("status") == 429 and not self.may_have_been_applied:
            return error_of(self._problem)
        what = f"{self._call.method} {self._call.path.partition('?')[0]}"
        error = UnavailableError(f"{what} has failed at {self._why}", self._problem, self.may_have_been_applied)
        error.__cause__ = self._untrusted
        return error
