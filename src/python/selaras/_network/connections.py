"""The HTTP connections to a node, for the calls that no link carries."""

from __future__ import annotations

import http.client
import select
import socket
import ssl
import threading
from collections import deque
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from functools import partial
from typing import Any

from .._support.threads import Cancelled, Flag, now
from .address import Address, hang_up
from .responses import RESPONSE_MAX_BYTES, NoResponse, Reply, Request

_CONNECT_SECONDS = 2
_IDLE_MAX = 64
_IDLE_SECONDS = 20

AwaitReply = Callable[[Callable[[float], bool]], float]
"""Gets a function that waits up to so many seconds for the reply. Returns the end of the attempt, or raises."""


class Turns:
    """Lets a limited number of calls use connections at once, in the order of their arrival."""

    def __init__(self, limit: int) -> None:
        self._limit = limit
        self._mutex = threading.RLock()
        self._line: list[threading.Event] = []

    @contextmanager
    def take(self, end: float, cancel: Flag) -> Iterator[None]:
        turn = threading.Event()
        try:
            with self._mutex:
                self._line.append(turn)
                if len(self._line) <= self._limit:
                    turn.set()
            with cancel.listening(turn.set):
                while not turn.wait(min(end - now(), threading.TIMEOUT_MAX)):
                    if now() >= end:
                        raise NoResponse(TimeoutError("no connection has become free"), was_sent=False)
            if cancel.is_set():
                raise Cancelled
            yield
        finally:
            with self._mutex:
                self._line.remove(turn)
                for each in self._line[: self._limit]:
                    each.set()


class Connections:
    def __init__(self, address: Address) -> None:
        self._address = address
        self._idle: deque[tuple[http.client.HTTPConnection, float]] = deque()

    def exchange(self, request: Request, end: float, await_reply: AwaitReply, cancel: Flag) -> Reply:
        connection = self._reuse() or self._connect(max(min(end - now(), _CONNECT_SECONDS), 0.001))
        sock = connection.sock
        headers = {"Host": self._address.host_header, "Content-Type": "application/json"}
        if request.authorization:
            headers["Authorization"] = request.authorization

        def make_response(*arguments: Any, **options: Any) -> http.client.HTTPResponse:
            nonlocal end
            response = http.client.HTTPResponse(*arguments, **options)
            try:
                end = await_reply(partial(_has_begun, response, sock))
            except BaseException:
                response.close()
                raise
            sock.settimeout(max(end - now(), 0.001))
            self._address.keep_session(sock)
            return response

        try:
            with cancel.listening(lambda: hang_up(sock)):
                sock.settimeout(max(end - now(), 0.001))
                with suppress(ConnectionError):  # a node may refuse a large body before it has read all of it
                    connection.request(request.method, self._address.base + request.path, request.data, headers)
                connection.response_class = make_response  # type: ignore[assignment]
                response = connection.getresponse()
                text = _read(response, end)
        except BaseException as failure:
            hang_up(sock)
            connection.close()
            if isinstance(failure, http.client.InvalidURL):
                raise ValueError(f"the path {request.path!r} must be percent-encoded") from None
            if not isinstance(failure, OSError | http.client.HTTPException):
                raise
            if cancel.is_set():
                raise Cancelled from None
            self.close()  # what has ended this connection has probably ended the idle ones too
            raise NoResponse(failure, was_sent=True) from None
        if response.will_close or cancel.is_set() or len(self._idle) >= _IDLE_MAX:
            connection.close()
        else:
            self._idle.append((connection, now()))
            self._close_unused()
        return Reply(response.status, response.getheader("Retry-After", ""), text)

    def close(self) -> None:
        with suppress(IndexError):
            while True:
                self._idle.pop()[0].close()

    def _close_unused(self) -> None:
        with suppress(IndexError):
            while now() - self._idle[0][1] >= _IDLE_SECONDS:
                self._idle.popleft()[0].close()

    def _reuse(self) -> http.client.HTTPConnection | None:
        with suppress(IndexError):
            while True:
                connection, since = self._idle.pop()
                if now() - since < _IDLE_SECONDS and _is_open(connection.sock):
                    return connection
                connection.close()
        return None

    def _connect(self, timeout: float) -> http.client.HTTPConnection:
        connection = http.client.HTTPConnection(self._address.host, self._address.port)
        try:
            connection.sock = self._address.connect(timeout)
        except OSError as failure:
            raise NoResponse(failure, was_sent=False) from None
        return connection


def _read(response: http.client.HTTPResponse, end: float) -> bytes:
    text = bytearray()
    with response:
        while part := response.read1(1 << 16):
            text += part
            if len(text) > RESPONSE_MAX_BYTES or (now() > end and response.length != 0):
                raise http.client.HTTPException("the response is too long or too slow")
        if response.length:
            raise http.client.HTTPException("the response is cut off")
    return bytes(text)


def _has_begun(response: http.client.HTTPResponse, sock: socket.socket, seconds: float) -> bool:
    """A socket also becomes readable with the ticket of a TLS session."""
    if not _is_readable(sock, seconds):
        return False
    sock.settimeout(0)
    try:
        response.fp.peek(1)
    except ssl.SSLWantReadError:
        return False
    return True


def _is_readable(sock: socket.socket, seconds: float) -> bool:
    if not hasattr(select, "poll"):  # Windows, whose select() takes any descriptor
        return bool(select.select([sock], [], [], seconds)[0])
    poll = select.poll()
    poll.register(sock, select.POLLIN)
    return bool(poll.poll(1000 * seconds))


def _is_open(sock: socket.socket) -> bool:
    """An idle connection has nothing to read, unless the node has closed it."""
    sock.settimeout(0)
    try:
        sock.recv(1)
    except OSError as failure:
        return isinstance(failure, BlockingIOError | ssl.SSLWantReadError)
    return False
