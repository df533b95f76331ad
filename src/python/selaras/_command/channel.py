"""The connection between the worker and one of its child processes.

Each child has its own, so killing one cannot leave half a frame or a held mutex behind for the others.

    worker to child                              child to worker
    argv, loader, script, memory limit           ready
    job, queue, delivery, lease, renewed at      progress, receipt, JSON
    cancel                                       ask, receipt, number, checkpoint or None
    lost, why, is gone, is shutdown              done, nack, result, progress, is too large
    answer, number, renewed at, failure
    exit
"""

from __future__ import annotations

import marshal
import socket
import struct
import threading
from collections.abc import Callable
from typing import Any

Frame = tuple[Any, ...]

_LENGTH = struct.Struct("!Q")


class Channel:
    """Raises an OSError once the other side has gone.

    If the socket has a timeout, `watch` is called at least that often during a wait, which it can end by raising.
    """

    def __init__(self, connection: socket.socket, timeout: float | None) -> None:
        connection.settimeout(timeout)
        self._socket = connection
        self._sending = threading.Lock()
        self._received = bytearray()

    def send(self, *frame: Any, watch: Callable[[], object] = lambda: None) -> None:
        data = marshal.dumps(frame)
        rest = memoryview(_LENGTH.pack(len(data)) + data)
        with self._sending:
            while rest:
                try:
                    rest = rest[self._socket.send(rest) :]
                except TimeoutError:
                    watch()

    def receive(self, watch: Callable[[], object] = lambda: None) -> Frame:
        (length,) = _LENGTH.unpack(self._read(_LENGTH.size, watch))
        frame: Frame = marshal.loads(self._read(length, watch))
        return frame

    def _read(self, count: int, watch: Callable[[], object]) -> bytearray:
        while len(self._received) < count:
            try:
                if not (data := self._socket.recv(1 << 16)):
                    raise ConnectionResetError("the other process has closed the channel")
                self._received += data
            except TimeoutError:
                watch()
        taken = self._received[:count]
        del self._received[:count]
        return taken
