"""The way of one call through the nodes."""

from __future__ import annotations

from collections.abc import Sequence

from .._network.responses import NoResponse, Request, Response
from .._support.threads import Flag, backoff, now
from .budget import RepeatBudget
from .node import Node
from .routing import Candidate, Event, Policy, Situation, Step, meaning_of, next_step

_HOLD_SECONDS = 0.05
_OPEN_SECONDS = 6
"""After this time, an overdue attempt counts as lost although its link answers pings."""
_PATIENCE_FACTOR_MAX = 10


class Route:
    """Applies the routing rule. A thread waits for one attempt at a time, so a slow one is given up for the next."""

    def __init__(
        self, nodes: Sequence[Node], budget: RepeatBudget, policy: Policy, patience: float, end: float
    ) -> None:
        """`nodes` are in the order of preference, and `patience` is the time after which an attempt is slow."""
        self._nodes = nodes
        self._budget = budget
        self._policy = policy
        self._first_patience = patience
        self._index = self._rounds = self._pauses = 0
        self._tried: set[int] = set()
        self._broken: set[int] = set()
        self._began = self._due = now()
        self._is_busy = self._is_rival = False
        self._after_silence: Step | None = None
        self.end = end
        self.node = nodes[0]

    @property
    def patience(self) -> float:
        """Each round over the nodes is more patient, in case they are slow and not silent."""
        return self._first_patience * min(1 + self._rounds, _PATIENCE_FACTOR_MAX)

    def start(self) -> bool:
        """Chooses the node. Returns False if the time is over."""
        return self._follow(self._step("start"))

    def ask(self, request: Request, wait: float, cancel: Flag) -> Response:
        def on_overdue(is_on_link: bool) -> float:
            self._is_busy = self.node.is_serving(request.path)
            step = self._step("overdue", is_open=is_on_link and now() - sent - wait < _OPEN_SECONDS)
            if step.action in ("wait", "hold"):
                return min(now() + (self.patience if step.action == "wait" else _HOLD_SECONDS), self.end)
            self._after_silence = step
            return 0

        sent, self._after_silence = now(), None
        self._due = min(sent + self.patience, self.end)
        try:
            limit = min(sent + wait + self.patience, self.end)
            response = self.node.ask(request, limit - sent, cancel, wait, on_overdue)
        except NoResponse:
            self._is_busy = self.node.is_serving(request.path)
            raise
        meaning = meaning_of(response.status, response.body.get("title"))
        if meaning in ("decided", "limited"):
            self._tried.clear()
            self.node.note_answer(is_limited=meaning == "limited")
            if self._is_rival:
                self._budget.helped(now(), now() - sent < self._first_patience / 2)
        return response

    def go_on(self, failure: Response | NoResponse, cancel: Flag) -> bool:
        """Chooses the next node, perhaps after a pause. Returns False if the call has failed."""
        step, self._after_silence = self._after_silence, None
        if step is None or (step.action == "fail" and now() < self.end):  # the caller has postponed the end
            event = self._event_of(failure)
            step = self._step(event, is_open=event == "unsent")
        if step.blames:
            self.node.note_failure()
        if step.action == "pause":
            self._pauses += 1
            cancel.sleep(max(0, min(backoff(self._pauses), self.end - now())))
            return self.start()
        return self._follow(step)

    def _event_of(self, failure: Response | NoResponse) -> Event:
        if isinstance(failure, Response):
            is_shared = meaning_of(failure.status, failure.body.get("title")) == "cluster_failed"
            return "cluster_failed" if is_shared else "failed"
        if failure.is_silence and not failure.was_sent and now() >= self._due:
            return "unsent"
        if failure.is_break and self._index not in self._broken:
            self._broken.add(self._index)
            return "broken"
        return "failed"

    def _step(self, event: Event, is_open: bool = False) -> Step:
        moment = now()
        nodes = [
            Candidate(
                it.health.rest_left(moment), it.health.is_failing, at in self._tried, is_open and at == self._index
            )
            for at, it in enumerate(self._nodes)
        ]
        budget, elapsed, left = self._budget.level(moment), moment - self._began, self.end - moment
        return next_step(Situation(event, self._policy, nodes, self._index, self._is_busy, budget, elapsed, left))

    def _follow(self, step: Step) -> bool:
        """After `wait`, the unsent attempt is simply made again, and goes on waiting for the same link."""
        self._is_rival = step.spends
        if step.spends:
            self._budget.spend(now())
        if step.node is not None:
            if step.node in self._tried and len(self._tried) == len(self._nodes):
                self._rounds += 1
                self._tried.clear()
            self._tried.add(step.node)
            self._index, self.node = step.node, self._nodes[step.node]
        return step.action != "fail"
