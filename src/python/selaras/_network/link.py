"""A WebSocket to a node that carries many calls at once."""

from __future__ import annotations

import itertools
import os
import selectors
import socket
import ssl
import sys
import time
from collections import deque
from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import NamedTuple

from .._support.threads import now
from .address import Address, hang_up
from .frames import CANCEL, END_OF_WAIT, NOTE, PROTOCOL, REPLY, WELCOME, Frame, FrameReader, ask_frame, frame
from .pushes import read_push
from .responses import NoResponse, Push, Reply, Request
from .websocket import BINARY, CLOSE, PING, PONG, READ_BYTES, MessageReader, ProtocolError, encode, receive, upgrade

DECLINED = 0
"""The status of a call that was not executed, and must be sent over HTTP."""

_TICK_SECONDS = 0.5
"""Silence is counted in ticks, so that a pause of this process is not blamed on the node."""
_PING_TICKS = 3
_IDLE_PING_TICKS = 20
_PONG_TICKS = 10
_PONG_TICKS_BEHIND_BALANCER = 3
"""With a single address, calls cannot leave a silent node until its link ends."""
_IDLE_TICKS = 600
_CALLS_MAX = 1000
"""Half of what a node accepts, since it also counts cancelled calls for a while."""
_STALE_SECONDS = 20
"""Only a suspended process gets to this silence, and its connection may have been dropped meanwhile."""
_TOO_BIG = (1009).to_bytes(2, "big")
_LIMITED_REQUEST_BYTES = (1000, 30_000)
_UNSENT_MAX_BYTES = 8 << 20
_WOULD_BLOCK = (BlockingIOError, ssl.SSLWantReadError, ssl.SSLWantWriteError)
_OnNote = Callable[[bytes, Sequence[Push]], object]


class _OpenCall(NamedTuple):
    on_end: Callable[[Reply | NoResponse], object]
    on_note: _OnNote | None


class Link:
    """Only the thread in serve() touches the socket, so the other methods need no mutex and never block."""

    def __init__(self, sock: socket.socket, address: Address, authorization: str, end: float) -> None:
        """Makes the handshake, and waits for the welcome until `end`."""
        self._sock = sock
        self._address = address
        self._heard = now()
        self._pong_ticks = _PONG_TICKS_BEHIND_BALANCER if address.is_only else _PONG_TICKS
        self._has_token = bool(authorization)
        self._messages, self._frames = MessageReader(), FrameReader()
        self._calls: dict[int, _OpenCall] = {}
        self._ids = itertools.count()
        self._outbox: deque[bytes] = deque()
        self._unsent = bytearray()
        self._operations: set[str] | None = None
        self._failure: OSError | None = None
        self._owner = os.getpid()
        self._is_woken = self._is_retired = self._is_congested = False
        self._quiet_ticks = self._idle_ticks = 0
        self._ticks_since_ping: int | None = None
        self.has_replied = False
        self.opened = time.monotonic()
        self._read(upgrade(sock, address, PROTOCOL, authorization, end))
        while self._operations is None:
            self._read(receive(sock, end))
        address.keep_session(sock)
        pair = socket.socketpair()
        self._alarm: socket.socket = pair[0]
        self._waker: socket.socket = pair[1]
        for each in (sock, self._alarm, self._waker):
            each.setblocking(False)

    @property
    def is_open(self) -> bool:
        """Whether it takes new calls."""
        is_stale = now() - self._heard >= _STALE_SECONDS
        return not (self._is_retired or self._failure or is_stale or sys.is_finalizing())  # which freezes its thread

    def takes(self, request: Request) -> bool:
        """The node would give the token of the handshake to a call that has none."""
        has_capacity = len(self._calls) < _CALLS_MAX and len(self._unsent) < _UNSENT_MAX_BYTES
        is_small = len(request.path) + len(request.data or b"") <= self._address.link_request_max_bytes
        is_own_token = bool(request.authorization) or not self._has_token
        ends_with_reply = request.path != "/receive"  # on a link, that call stays open and sends notes
        is_exact = not request.path.startswith("/queue/consume/")  # pushes lack property labels
        fits = has_capacity and is_small and is_own_token and ends_with_reply and is_exact
        return fits and self._offers(request.method, request.path)

    def is_receiving(self, call_id: int) -> bool:
        """Whether a note or the reply has begun to arrive, and so may hold up the call's later ones."""
        return self._frames.has_begun(call_id)

    def start(
        self, request: Request, on_end: Callable[[Reply | NoResponse], object], on_note: _OnNote | None = None
    ) -> int:
        """Returns the id of the call. The listeners must not block. `on_end` is called once, unless it is cancelled."""
        call_id = next(self._ids) % 0x7FFFFFFF + 1
        message = ask_frame(call_id, request)
        self._calls[call_id] = _OpenCall(on_end, on_note)
        self._idle_ticks = 0
        if not (failure := self._failure):
            self._send(BINARY, message)
        elif self._calls.pop(call_id, None):
            on_end(NoResponse(failure, was_sent=False))
        return call_id

    def note(self, call_id: int, text: bytes) -> None:
        self._send(BINARY, frame(NOTE, call_id, text))

    def end_wait(self, call_id: int) -> None:
        self._send(BINARY, frame(END_OF_WAIT, call_id))

    def cancel(self, call_id: int) -> None:
        if self._calls.pop(call_id, None):
            self._send(BINARY, frame(CANCEL, call_id))

    def retire(self) -> None:
        """Takes no new calls, and closes after the last open one."""
        self._is_retired = True
        self._wake()

    def serve(self) -> None:
        """Reads and writes until the link ends, and then fails its open calls."""
        failure: OSError = ConnectionError("the link is closed")
        try:
            # The selector of Linux would be shared with a forked process.
            with getattr(selectors, "PollSelector", selectors.SelectSelector)() as selector:
                self._exchange(selector)
        except OSError as raised:
            failure = raised
        finally:
            self._failure = failure
            if self._owner == os.getpid():
                with suppress(OSError):  # gateways log an error for a connection that ends without a close frame
                    self._sock.send(self._unsent + encode(CLOSE, (1000).to_bytes(2, "big")))
                hang_up(self._sock)
            for each in (self._sock, self._alarm, self._waker):
                each.close()
            with suppress(KeyError):
                while True:
                    self._calls.popitem()[1].on_end(NoResponse(failure, was_sent=True))

    def _offers(self, method: str, path: str) -> bool:
        operation = f"{method} {path.partition('?')[0]}"
        with_one_name = operation.rpartition("/")[0]
        forms = (operation, f"{with_one_name}/", f"{with_one_name.rpartition('/')[0]}//")
        return any(form in (self._operations or ()) for form in forms)

    def _exchange(self, selector: selectors.BaseSelector) -> None:
        selector.register(self._alarm, selectors.EVENT_READ)
        selector.register(self._sock, selectors.EVENT_READ)
        tick = time.monotonic() + _TICK_SECONDS
        while True:
            self._write()
            if self._is_retired and not self._calls:
                return
            selector.modify(self._sock, selectors.EVENT_READ | (selectors.EVENT_WRITE if self._unsent else 0))
            ready = [key.fileobj for key, _ in selector.select(tick - time.monotonic())]
            if self._owner != os.getpid():  # a greenlet survives a fork
                return
            with suppress(*_WOULD_BLOCK):
                if self._alarm in ready:
                    self._alarm.recv(READ_BYTES)
                    self._is_woken = False
                if self._sock in ready:
                    if not (data := self._sock.recv(READ_BYTES)):  # more than a TLS record, so nothing stays behind
                        raise ConnectionError("the connection has ended")
                    self._read(data)
            if time.monotonic() >= tick:
                tick = time.monotonic() + _TICK_SECONDS
                self._tick()

    def _tick(self) -> None:
        self._quiet_ticks += 1
        self._idle_ticks = 0 if self._calls else self._idle_ticks + 1
        self._is_retired |= self._idle_ticks >= _IDLE_TICKS
        if self._ticks_since_ping is not None:
            self._ticks_since_ping += 1
            if self._ticks_since_ping >= self._pong_ticks:
                raise TimeoutError("the node has fallen silent")
        elif self._quiet_ticks >= (_PING_TICKS if self._idle_ticks <= _PING_TICKS else _IDLE_PING_TICKS):
            self._ticks_since_ping = 0
            self._outbox.append(encode(PING, b""))

    def _note_life(self) -> None:
        # What is read after a long silence may have arrived before the process was suspended.
        self._is_retired |= (moment := now()) - self._heard >= _STALE_SECONDS
        self._heard, self._quiet_ticks, self._ticks_since_ping = moment, 0, None

    def _send(self, opcode: int, payload: bytes) -> None:
        if not self._failure:
            self._outbox.append(encode(opcode, payload))
            self._wake()

    def _wake(self) -> None:
        if not self._is_woken and self._owner == os.getpid():
            self._is_woken = True
            try:
                self._waker.send(b"!")
            except BaseException as failure:  # the link has ended, or a signal handler has raised
                self._is_woken = False
                if not isinstance(failure, OSError):
                    raise

    def _write(self) -> None:
        """Calls that are written together share a round trip to Redis."""
        while self._outbox:
            self._unsent += self._outbox.popleft()
        try:
            while self._unsent:
                if not (count := self._sock.send(self._unsent)):  # as gevent's TLS socket does when it is full
                    raise BlockingIOError
                del self._unsent[:count]
                if self._is_congested:  # the node is reading, and a ping has to wait its turn
                    self._note_life()
            self._is_congested = False
        except _WOULD_BLOCK:
            self._is_congested = True
        except OSError:
            with suppress(OSError):  # a close frame may say why
                self._read(self._sock.recv(READ_BYTES))
            raise

    def _read(self, data: bytes) -> None:
        self._note_life()
        for opcode, payload in self._messages.read(data):
            if opcode == CLOSE and payload.startswith(_TOO_BIG):
                least, most = _LIMITED_REQUEST_BYTES
                self._address.link_request_max_bytes = max(least, min(self._address.link_request_max_bytes // 2, most))
                raise ConnectionError("a gateway has closed the link, because a frame was too large")
            if opcode == CLOSE:
                raise ConnectionError("the node has closed the link")
            if opcode == PING and not self._is_congested:
                self._outbox.append(encode(PONG, payload))
            if opcode == BINARY and (whole := self._frames.read(payload)):
                self._received(whole)

    def _received(self, received: Frame) -> None:
        if received.kind == WELCOME:
            self._operations = {received.text() for _ in range(received.number())}
        elif received.kind == REPLY:
            status, retry_after = received.number(), received.text()
            is_leaving, text = received.number(), received.string()
            self._is_retired |= bool(is_leaving)
            self.has_replied = True
            if call := self._calls.pop(received.call_id, None):
                call.on_end(Reply(status, retry_after, text))
        elif received.kind == NOTE:
            self.has_replied = True
            if (call := self._calls.get(received.call_id)) and call.on_note:
                call.on_note(received.string(), [read_push(it) for it in received.pushes])
        else:
            raise ProtocolError(f"a frame has the unexpected type {received.kind}")
