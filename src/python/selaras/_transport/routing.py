"""Where a call goes next. The rules are pure, and the same as in the Java and Node.js clients. Times are seconds."""

from __future__ import annotations

from collections.abc import Callable, Sequence
from typing import Literal, NamedTuple

Event = Literal["start", "unsent", "overdue", "broken", "failed", "cluster_failed"]
"""The call or its next round begins, an attempt has waited too long for a connection or a response, a connection has
ended for the first time at its node, the node has failed, or something that all nodes depend on has."""
Policy = Literal["budgeted", "free", "patient", "once"]
"""Only `budgeted` calls need the budget for a repetition. To `patient` ones, silence is no failure."""
Level = Literal["none", "some", "ample"]
Action = Literal["send", "wait", "hold", "pause", "fail"]
"""`hold` is a short `wait` for the budget. After a `pause`, the call starts again."""

_FIRST_REST = 4
_STRIKES_MAX = 5
_RELAPSE = 60
_JITTER = 0.3
_LIMITS_OF_NODE = ("queue busy", "too many calls", "too many waiters", "too many large bodies")
_FAILURES_OF_CLUSTER = ("redis unavailable", "no quorum")


def meaning_of(status: int, title: str | None) -> Literal["decided", "limited", "failed", "cluster_failed"]:
    if status >= 500 or status == 408:
        return "cluster_failed" if title in _FAILURES_OF_CLUSTER else "failed"
    return "limited" if status == 429 and title in _LIMITS_OF_NODE else "decided"


class Health(NamedTuple):
    """After a failure a node rests, which means that other nodes are called first.

    A success does not end the rest, since a node may fail only some calls, or only under load.
    """

    strikes: int = 0
    rests_until: float = 0
    is_failing: bool = False
    """Whether it has not responded since its last failure."""

    def rest_left(self, moment: float) -> float:
        return max(0, self.rests_until - moment) if self.strikes else 0

    def answered(self) -> Health:
        return self._replace(is_failing=False) if self.is_failing else self

    def rested(self, moment: float, chance: float, is_failing: bool) -> Health:
        """`chance` is from 0 to 1, and keeps clients from returning together."""
        if self.rest_left(moment):  # many calls fail for the same reason
            return self._replace(is_failing=is_failing)
        strikes = min(self.strikes + 1, _STRIKES_MAX) if moment - self.rests_until < _RELAPSE else 1
        return Health(strikes, moment + (_FIRST_REST << (strikes - 1)) * (1 - _JITTER * chance), is_failing)


class Candidate(NamedTuple):
    """A node, as one call sees it."""

    rest_left: float
    is_failing: bool
    is_tried: bool
    is_open: bool
    """Whether the call has an attempt there that another one would only duplicate."""


class Situation(NamedTuple):
    event: Event
    policy: Policy
    nodes: Sequence[Candidate]
    """In the order of preference."""
    node: int
    is_busy: bool
    """Whether the node of the event is serving similar calls, so that it is slow and not broken."""
    budget: Level
    elapsed: float
    left: float


class Step(NamedTuple):
    action: Action
    node: int | None = None
    spends: bool = False
    blames: bool = False
    """Whether the event counts against the health of its node."""


def next_step(it: Situation) -> Step:
    is_slow = it.event in ("unsent", "overdue")
    if it.left <= 0:
        return Step("fail", blames=it.event != "start" and not (is_slow and it.is_busy))
    if it.policy == "once" and it.event != "start":
        return Step("wait") if is_slow else Step("fail", blames=True)
    if it.event == "overdue":
        return _after_silence(it)
    if it.event in ("failed", "cluster_failed"):
        return _after_failure(it)
    node = it.node if it.event == "broken" else _another(it)  # a gateway may have closed an idle connection
    return Step("wait") if node is None else Step("send", node, blames=it.event == "unsent" and not it.is_busy)


def _after_silence(it: Situation) -> Step:
    """A node that serves nothing is left without budget in the second half of the call's time."""
    node, blames = _another(it), not it.is_busy and it.policy != "patient"
    if node is None:
        return Step("wait")
    if it.policy in ("free", "patient") or (not it.is_busy and it.left <= it.elapsed):
        return Step("send", node, blames=blames)
    can_spend = it.budget == "ample" or (it.budget == "some" and not it.is_busy)
    return Step("send", node, True, blames) if can_spend else Step("hold")


def _after_failure(it: Situation) -> Step:
    if (node := _untried(it)) is not None:
        spends = it.event == "cluster_failed" and it.policy == "budgeted"
        return Step("pause", blames=True) if spends and it.budget == "none" else Step("send", node, spends, True)
    if any(each.is_open for each in it.nodes):
        return Step("wait", blames=True)
    return Step("pause", blames=True)


def _another(it: Situation) -> int | None:
    """Returns an untried node, or else the first one of a new round."""
    node = _untried(it)
    return node if node is not None else _best(it, lambda each: not each.is_open)


def _untried(it: Situation) -> int | None:
    return _best(it, lambda each: not (each.is_tried or each.is_open))


def _best(it: Situation, is_allowed: Callable[[Candidate], bool]) -> int | None:
    """Resting nodes come last, and among them those that have not responded since."""
    ranks = [
        (each.rest_left and 1 + each.is_failing * each.rest_left, index)
        for index, each in enumerate(it.nodes)
        if is_allowed(each)
    ]
    return min(ranks)[1] if ranks else None
