"""Keeps retries from adding to an overload."""

from __future__ import annotations

from .routing import Level

_CAPACITY = 10
_REWARD = 8
_EARNED_SECONDS = 1


class RepeatBudget:
    """Allows a burst, and then one repetition a second. One that helps pays for more, so all calls leave a dead node.

    It has no mutex, since a race only miscounts one repetition.
    """

    def __init__(self) -> None:
        self._full_at = self._earned_at = 0.0
        self._earned = 0

    def level(self, moment: float) -> Level:
        if self._has_earned(moment) or moment >= self._full_at:
            return "ample"
        return "some" if self._full_at - moment <= _CAPACITY - 1 else "none"

    def spend(self, moment: float) -> None:
        if self._has_earned(moment):
            self._earned -= 1
        else:
            self._full_at = min(max(self._full_at, moment) + 1, moment + _CAPACITY)

    def helped(self, moment: float, was_quick: bool) -> None:
        """Notes that a repetition has decided its call. A slow one only pays for itself."""
        if not self._has_earned(moment):
            self._earned, self._earned_at = 0, moment
        self._earned += _REWARD if was_quick else 1

    def _has_earned(self, moment: float) -> bool:
        return self._earned > 0 and moment - self._earned_at <= _EARNED_SECONDS
