"""Keeps the slow attempts of a renewal open."""

from __future__ import annotations

from collections.abc import Callable
from contextlib import ExitStack
from typing import Any

from .._errors import SelarasError
from .._support.threads import Cancelled, Flag
from .responses import NoResponse, Reply, parse_json


class LateReplies(Flag):
    """The flag of a call whose attempts on links can succeed even after it has moved on to another node.

    Otherwise nodes that are all slow would cost a lease, since each attempt would be cancelled before its response.
    The first success sets the flag, which ends whatever the call is waiting for.
    """

    def __init__(self) -> None:
        super().__init__()
        self._cleanup = ExitStack()
        self._success: Reply | None = None

    def run(self, attempts: Callable[[Flag], dict[str, Any]], cancel: Flag) -> dict[str, Any]:
        """Returns the body of the first success."""
        with self._cleanup, cancel.listening(self.set):
            try:
                return attempts(self)
            except (Cancelled, SelarasError):
                if self._success and isinstance(body := parse_json(self._success.text), dict):
                    return body
                raise

    def offer(self, outcome: Reply | NoResponse) -> None:
        """Does not block, since the thread of a link calls it."""
        if isinstance(outcome, Reply) and 200 <= outcome.status < 300:
            self._success = outcome
            self.set()

    def at_end(self, cancel_attempt: Callable[[], object]) -> None:
        self._cleanup.callback(cancel_attempt)
