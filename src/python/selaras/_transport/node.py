"""One node of the cluster, which is asked over its link, or else over HTTP."""

from __future__ import annotations

import os
import random
import ssl
import threading
import time
import weakref
from collections.abc import Callable
from contextlib import closing, nullcontext
from functools import partial

from .._network.address import Address
from .._network.connections import AwaitReply, Connections, Turns
from .._network.late_replies import LateReplies
from .._network.link import DECLINED, Link
from .._network.link_opener import LinkOpener
from .._network.responses import NoResponse, Reply, Request, Response
from .._support.threads import Cancelled, Flag, is_in_gevent_pool, now
from .routing import Health

PROBE = Request("GET", "/health/live", None, "")

_BUSY_SECONDS = 1
_YOUNG_LINK_SECONDS = 1
_PROBE_SECONDS = 3
_UNWATCHED_WAIT_SECONDS = 5
_CONNECTIONS_WITHOUT_LINK = 4
_FINISHING_CONNECTIONS = 2
_REDIS_PATHS = ("/queue/produce/", "/queue/ack/", "/queue/nack/", "/topic/publish/")
_OTHER_KINDS = ("/queue", "/job", "/join", "/lock", "/cache", "/role")
_FINISHING_PATHS = ("/queue/ack/", "/queue/nack/", "/queue/extend/", "/queue/heartbeat/", "/lock/renew", "/unlock")
_random = random.SystemRandom()
"""Differs between processes, even if the application seeds them alike."""

OnOverdue = Callable[[bool], float]
"""Is told whether the attempt is on a link. Returns until when to wait for it, or 0."""


def _give_up(is_on_link: bool) -> float:
    return 0


class _Channels:
    """What one process has open to a node."""

    def __init__(self, address: Address) -> None:
        self.opener = LinkOpener(address)
        self.connections = Connections(address)
        self._beside_link = Turns(1)
        self._without_link = Turns(_CONNECTIONS_WITHOUT_LINK)
        self._finishing = Turns(_FINISHING_CONNECTIONS)

    def turns_for(self, path: str) -> Turns:
        """Calls that keep or end a lease never queue behind others."""
        if path.startswith(_FINISHING_PATHS):
            return self._finishing
        return self._without_link if self.opener.is_blocked else self._beside_link


class Node:
    """Safe for many threads. A forked process gets channels of its own, and never touches those of its parent."""

    def __init__(self, address: str, tls: ssl.SSLContext | None, is_only_address: bool = False) -> None:
        self._address = Address(address, tls, is_only_address)
        self._by_process: dict[int, _Channels] = {}
        self._heard = 0.0
        self._served: dict[str, float] = {}
        self.health = Health()
        self.address = self._address.text
        weakref.finalize(self, _close, self._by_process)

    def ask(
        self, request: Request, timeout: float, cancel: Flag, wait: float = 0, on_overdue: OnOverdue = _give_up
    ) -> Response:
        """Makes one attempt of a call. Raises NoResponse unless the node itself has answered.

        The node may hold the call for `wait` seconds of the timeout.
        """
        return self.exchange(request, timeout, cancel, wait, on_overdue).parse()

    def exchange(
        self, request: Request, timeout: float, cancel: Flag, wait: float = 0, on_overdue: OnOverdue = _give_up
    ) -> Reply:
        if is_in_gevent_pool():
            end = now() + timeout
            with closing(Connections(self._address)) as own:
                return own.exchange(request, end, partial(_await_reply, end, partial(on_overdue, False)), cancel)
        end, channels, reply = now() + timeout, self._channels(), None
        # The role is asked of all nodes, and most of them need no link.
        link = channels.opener.link if request.path == "/role" else self.link(request.authorization, end, cancel)
        if link and link.takes(request):
            reply = _ask_link(link, request, partial(_await_reply, end, partial(on_overdue, True)), cancel)
            if reply.status == 401 and not request.authorization:
                link.retire()  # the token that a gateway has added to its handshake may have expired
                reply = None
        if reply is None or reply.status == DECLINED:
            await_reply: AwaitReply = partial(_await_reply, end, partial(on_overdue, False))
            if wait > _UNWATCHED_WAIT_SECONDS:
                await_reply = partial(self._await_watched, end, cancel, await_reply)
            # A call that waits needs a connection of its own, or it would hold up the call that it waits for.
            with nullcontext() if wait else channels.turns_for(request.path).take(end, cancel):
                reply = channels.connections.exchange(request, end, await_reply, cancel)
        self._heard = now()
        if reply.status < 300:
            self._served[_kind_of(request.path)] = now()
        elif reply.status >= 500:
            self.note_server_error()
        return reply

    def is_serving(self, path: str) -> bool:
        """Whether similar calls succeed here, so that another node would wait for the same Redis or leader."""
        return now() - self._served.get(_kind_of(path), 0) <= _BUSY_SECONDS

    def note_answer(self, is_limited: bool = False) -> None:
        self.health = self.health.rested(now(), _random.random(), False) if is_limited else self.health.answered()

    def note_failure(self) -> None:
        self.health = self.health.rested(now(), _random.random(), True)

    def note_server_error(self) -> None:
        """Behind a single address, only a new connection can reach another node."""
        channels = self._channels()
        link = channels.opener.link
        if self._address.is_only and link and time.monotonic() - link.opened >= _YOUNG_LINK_SECONDS:
            link.retire()
            channels.connections.close()

    def link(self, authorization: str, end: float, cancel: Flag) -> Link | None:
        """Opens the link if necessary. Returns None if calls are to use HTTP."""
        return self._channels().opener.await_link(authorization, end, cancel)

    def blocks_links(self) -> bool:
        return self._channels().opener.is_blocked

    def close(self) -> None:
        _close(self._by_process)

    def _channels(self) -> _Channels:
        process = os.getpid()
        if channels := self._by_process.get(process):
            return channels
        for parent in self._by_process.keys() - {process}:
            if inherited := self._by_process.pop(parent, None):
                inherited.connections.close()
        return self._by_process.setdefault(process, _Channels(self._address))

    def _await_watched(self, end: float, cancel: Flag, then: AwaitReply, has_arrived: Callable[[float], bool]) -> float:
        """HTTP has no pings, so a long wait alone would not notice a node that has stopped answering."""
        while not _arrives(has_arrived, min(end, now() + _PROBE_SECONDS)):
            if now() >= end:
                return then(has_arrived)
            if now() - self._heard > _PROBE_SECONDS / 2:
                limit = now() + _PROBE_SECONDS
                await_reply = partial(_await_reply, limit, lambda: 0)
                try:
                    self._channels().connections.exchange(PROBE, limit, await_reply, cancel)
                except NoResponse:
                    raise TimeoutError("the node has fallen silent") from None
                self._heard = now()
        return end


def _kind_of(path: str) -> str:
    if path.startswith(_REDIS_PATHS):
        return "store"
    return next((it for it in _OTHER_KINDS if path.startswith(it)), "other")


def _await_reply(end: float, on_overdue: Callable[[], float], has_arrived: Callable[[float], bool]) -> float:
    """Returns until when the rest of the reply may take."""
    while not _arrives(has_arrived, end):
        if not (end := on_overdue()):
            raise TimeoutError("timed out")
    return max(end, now() + _PROBE_SECONDS)


def _arrives(has_arrived: Callable[[float], bool], end: float) -> bool:
    while not has_arrived(min(max(end - now(), 0.001), _PROBE_SECONDS)):
        if now() >= end:
            return False
    return True


def _ask_link(link: Link, request: Request, await_reply: AwaitReply, cancel: Flag) -> Reply:
    outcomes: list[Reply | NoResponse] = []
    ended = threading.Event()
    late = cancel if isinstance(cancel, LateReplies) else None

    def end(outcome: Reply | NoResponse) -> None:
        outcomes.append(outcome)
        ended.set()
        if late:
            late.offer(outcome)

    call_id = link.start(request, end)
    try:
        with cancel.listening(ended.set):
            await_reply(ended.wait)
    except TimeoutError as failure:
        raise NoResponse(failure, was_sent=True) from None
    finally:
        if late:
            late.at_end(partial(link.cancel, call_id))
        else:
            link.cancel(call_id)
    if not outcomes:
        raise Cancelled
    if isinstance(outcome := outcomes.pop(), NoResponse):
        raise outcome
    return outcome


def _close(by_process: dict[int, _Channels]) -> None:
    if channels := by_process.pop(os.getpid(), None):
        channels.opener.close()
        channels.connections.close()
