"""Finds the node beside the Redis master, which serves messages without a further network hop."""

from __future__ import annotations

import random
from collections.abc import Sequence
from contextlib import suppress

from .._network.responses import NoResponse, Request, Unreadable
from .._support.threads import Cancelled, Flag, now, spawn
from .node import Node

_REFRESH_SECONDS = 10
_CALLS_BEFORE_REFRESH = 100
"""The first refresh costs a handshake at each node, which is worth the hops of so many calls."""
_MAX_FIRST_INTERVALS = 6
"""A quiet client waits for a random number of intervals instead, up to this one."""
_ANSWER_SECONDS = 2
_random = random.SystemRandom()
"""Differs between processes, even if the application seeds them alike."""


class PreferredNode:
    """Asks each configured address for its own role, in the background. An outdated choice only costs time.

    Safe for many threads. It has no mutex, since a fork could copy one that is locked.
    """

    def __init__(self, nodes: Sequence[Node]) -> None:
        self._nodes = nodes
        self._spreading = _Spreading()
        self._master: int | None = None
        self._next_refresh = now() + _REFRESH_SECONDS * _random.uniform(1, _MAX_FIRST_INTERVALS)
        self._calls = 0
        self._cancel = Flag()

    @property
    def index(self) -> int | None:
        return None if self._spreading.is_on else self._master

    def refresh_if_due(self, authorization: str) -> None:
        self._calls += 1
        if len(self._nodes) > 1 and (now() >= self._next_refresh or self._calls == _CALLS_BEFORE_REFRESH):
            self._next_refresh = now() + _REFRESH_SECONDS
            cancel = self._cancel = Flag()
            with suppress(RuntimeError):  # the process can start no more threads
                spawn("roles", lambda: self._refresh(authorization, cancel))

    def close(self) -> None:
        self._cancel.set()

    def _refresh(self, authorization: str, cancel: Flag) -> None:
        reports = [_ask(node, authorization, cancel) for node in self._nodes]
        epochs = {index: it["master_epoch"] for index, it in enumerate(reports) if "master_epoch" in it}
        # A node that is cut off may not know yet that its Redis has been replaced.
        master = self._master = max(epochs, key=epochs.__getitem__, default=None)
        if master is not None:
            loads = [it["cpu_percent"] for it in reports if "cpu_percent" in it]
            self._spreading.observe(reports[master].get("cpu_percent", 0), loads)


def _ask(node: Node, authorization: str, cancel: Flag) -> dict[str, int]:
    """Returns the numbers that a node reports about itself."""
    with suppress(NoResponse, Unreadable, Cancelled):
        if not cancel.is_set():
            body = node.ask(Request("GET", "/role", None, authorization), _ANSWER_SECONDS, cancel).body
            return {name: value for name, value in body.items() if isinstance(value, int)}
    return {}


class _Spreading:
    """Decides whether to stay away from a saturated machine while another one has CPU to spare.

    Each client waits for a random number of observations, so they leave a few at a time. They return only when all
    machines are calm, since the master's may be calm just because they have left.
    """

    _SATURATED_PERCENT = 85
    _CALM_PERCENT = 50
    _MARGIN_PERCENT = 25
    _OBSERVATIONS = (2, 7)
    _RETURN_FACTOR = 3

    is_on = False
    _remaining = 0

    def observe(self, master: int, loads: list[int]) -> None:
        if self.is_on:
            calls_for_change = all(it < self._CALM_PERCENT for it in loads)
        else:
            calls_for_change = master >= self._SATURATED_PERCENT and min(loads) <= master - self._MARGIN_PERCENT
        if not calls_for_change:
            self._remaining = 0
        elif not self._remaining:
            self._remaining = _random.randint(*self._OBSERVATIONS) * (self._RETURN_FACTOR if self.is_on else 1) - 1
        else:
            self._remaining -= 1
            if not self._remaining:
                self.is_on = not self.is_on
