"""Keeps one link to a node, and decides when calls use HTTP instead."""

from __future__ import annotations

import math
import random
import threading
import time
from contextlib import suppress
from functools import partial

from .._support.threads import Cancelled, Flag, backoff, now, spawn
from .address import Address
from .link import Link
from .responses import NoResponse
from .websocket import Refused

_OPENING_SECONDS = (10.0,)
"""A handshake that is given up was wasted, so a busy node gets ample time."""
_OPENING_SECONDS_BEHIND_BALANCER = (1.0, 1.0, 1.0, 1.5, 2.0, 10.0)
"""With a single address, only a new connection can reach another node."""
_WAIT_SECONDS = 2.2
"""After this time of one handshake, calls try HTTP, in case a gateway swallows upgrades."""
_FIRST_PAUSE_SECONDS = 1
_PAUSE_MAX_SECONDS = 60
_USELESS_LINKS_MAX = 3


class _Attempt:
    def __init__(self) -> None:
        self.ended = Flag()
        self.began = now()
        self.failure: OSError | None = None
        """Why the node cannot be reached at all."""
        self.valid_until = math.inf


class LinkOpener:
    """All calls share one attempt at a time. Its thread goes on to serve the link."""

    def __init__(self, address: Address) -> None:
        self._address = address
        self._patiences = _OPENING_SECONDS_BEHIND_BALANCER if address.is_only else _OPENING_SECONDS
        self._mutex = threading.RLock()  # a signal handler may make a call
        self._attempt: _Attempt | None = None
        self._link: Link | None = None
        self._failures = self._refusals = self._useless_links = 0
        self._is_closed = False
        self.is_blocked = False
        """Whether the address takes connections, but has allowed no link."""

    @property
    def link(self) -> Link | None:
        link = self._link
        return link if link and link.is_open else None

    def await_link(self, authorization: str, end: float, cancel: Flag) -> Link | None:
        """Returns None if the call is to use HTTP. Raises NoResponse if the node cannot be reached by `end`."""
        if link := self.link:
            return link
        attempt = self._join(authorization)
        if self.is_blocked:
            return None
        woken = threading.Event()
        with attempt.ended.listening(woken.set), cancel.listening(woken.set):
            while not woken.is_set() and (left := min(end, attempt.began + _WAIT_SECONDS) - now()) > 0:
                woken.wait(left)
        if cancel.is_set():
            raise Cancelled
        if attempt.failure or (not woken.is_set() and now() >= end):
            raise NoResponse(attempt.failure or TimeoutError("timed out"), was_sent=False)
        return self.link

    def close(self) -> None:
        self._is_closed = True
        if link := self._link:
            link.retire()

    def _join(self, authorization: str) -> _Attempt:
        with self._mutex:
            attempt = self._attempt
            if attempt is None or (now() >= attempt.valid_until and not self.link):
                attempt = self._attempt = _Attempt()
                try:
                    spawn("link", partial(self._open_and_serve, attempt, authorization))
                except RuntimeError:  # the process can start no more threads
                    attempt.valid_until = self._block()
                    attempt.ended.set()
            return attempt

    def _open_and_serve(self, attempt: _Attempt, authorization: str) -> None:
        link, valid_until = None, now()
        try:
            link = self._link = self._open(attempt, authorization)
            if link:
                self.is_blocked, self._failures = False, 0
            else:
                valid_until = self._block()
        except OSError as failure:
            self._failures += 1
            self.is_blocked, attempt.failure, valid_until = False, failure, now() + backoff(self._failures) / 2
        finally:
            attempt.valid_until = valid_until
            attempt.ended.set()
        if link:
            if self._is_closed:
                link.retire()
            link.serve()
            self._useless_links = 0 if link.has_replied else self._useless_links + 1
            if link.has_replied:
                self._refusals = 0
            elif self._useless_links >= _USELESS_LINKS_MAX and self._attempt is attempt:
                attempt.valid_until = self._block()

    def _open(self, attempt: _Attempt, authorization: str) -> Link | None:
        """Returns None if the upgrade has failed, and raises if the connection has."""
        for tries, patience in enumerate(self._patiences, 1):
            attempt.began = now()
            may_repeat = tries < len(self._patiences) and not self._is_closed
            patience *= random.uniform(0.9, 1.1)
            end = time.monotonic() + patience
            try:
                sock = self._address.connect(patience)
            except TimeoutError:
                if may_repeat:
                    continue
                raise
            try:
                return Link(sock, self._address, authorization, end)
            except OSError as failure:
                with suppress(OSError):
                    sock.close()
                if isinstance(failure, Refused) and failure.status in (401, 429, 502, 503, 504):
                    self._refusals = min(self._refusals, 2)  # the next token or moment may do
                if not (may_repeat and isinstance(failure, TimeoutError)):
                    break
        return None

    def _block(self) -> float:
        """Returns when to try again. No call waits for that attempt."""
        self.is_blocked = True
        self._refusals = min(self._refusals + 1, 10)
        pause = min(_FIRST_PAUSE_SECONDS * 2.0 ** (self._refusals - 1), _PAUSE_MAX_SECONDS)
        return now() + pause * random.uniform(0.7, 1)
