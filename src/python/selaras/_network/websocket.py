"""The client side of RFC 6455, as far as a link needs it. The standard library has none."""

from __future__ import annotations

import base64
import hashlib
import http.client
import io
import os
import socket
import struct
import time
from collections.abc import Iterator

from .address import Address

BINARY, CLOSE, PING, PONG = 2, 8, 9, 10
READ_BYTES = 1 << 16
_CONTINUATION = 0
_FINAL = _MASKED = 0x80
_ACCEPT_SUFFIX = "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"
_MESSAGE_MAX_BYTES = 1 << 20
"""A node splits its frames into much smaller messages."""


class ProtocolError(OSError):
    """The other side does not speak the protocol."""


class Refused(OSError):
    def __init__(self, status: int) -> None:
        super().__init__(f"the upgrade to WebSocket was refused with status {status}")
        self.status = status


def upgrade(sock: socket.socket, address: Address, protocol: str, authorization: str, end: float) -> bytes:
    """Makes the opening handshake for /link, and returns the bytes that have arrived after it."""
    key = base64.b64encode(os.urandom(16)).decode()
    lines = [
        f"GET {address.base}/link HTTP/1.1",
        f"Host: {address.host_header}",
        "Connection: Upgrade",
        "Upgrade: websocket",
        "Sec-WebSocket-Version: 13",
        f"Sec-WebSocket-Key: {key}",
        f"Sec-WebSocket-Protocol: {protocol}",
        *([f"Authorization: {authorization}"] if authorization else []),
    ]
    sock.sendall("\r\n".join([*lines, "", ""]).encode())
    data = b""
    while b"\r\n\r\n" not in data:
        if len(data) > READ_BYTES:
            raise ProtocolError("the response to the upgrade is too long")
        data += receive(sock, end)
    head, _, rest = data.partition(b"\r\n\r\n")
    first, _, fields = head.partition(b"\r\n")
    try:
        status, headers = int(first.split()[1]), http.client.parse_headers(io.BytesIO(fields))
    except (ValueError, IndexError, http.client.HTTPException):
        raise ProtocolError("the response to the upgrade is not HTTP") from None
    accept = base64.b64encode(hashlib.sha1((key + _ACCEPT_SUFFIX).encode(), usedforsecurity=False).digest()).decode()
    agreed = [headers[f"Sec-WebSocket-{name}"] for name in ("Accept", "Protocol", "Extensions")]
    if status != 101 or agreed != [accept, protocol, None]:
        raise Refused(status)
    return rest


def receive(sock: socket.socket, end: float) -> bytes:
    """Waits for some bytes until `end`, by time.monotonic()."""
    sock.settimeout(max(end - time.monotonic(), 0.001))
    if not (data := sock.recv(READ_BYTES)):
        raise ConnectionError("the connection has ended")
    return data


def encode(opcode: int, payload: bytes) -> bytes:
    size, mask = len(payload), os.urandom(4)
    if size < 126:
        head = struct.pack(">BB", _FINAL | opcode, _MASKED | size)
    elif size < 1 << 16:
        head = struct.pack(">BBH", _FINAL | opcode, _MASKED | 126, size)
    else:
        head = struct.pack(">BBQ", _FINAL | opcode, _MASKED | 127, size)
    masked = int.from_bytes(payload, "little") ^ int.from_bytes((mask * (size // 4 + 1))[:size], "little")
    return head + mask + masked.to_bytes(size, "little")


class MessageReader:
    """Splits the bytes from a server into messages."""

    def __init__(self) -> None:
        self._unread = bytearray()
        self._begun: bytes | None = None
        """The start of a message that a proxy has fragmented."""

    def read(self, data: bytes) -> Iterator[tuple[int, bytes]]:
        """Yields the opcode and payload of each complete message."""
        self._unread += data
        while fragment := self._next_fragment():
            first, payload = fragment
            opcode = first & ~_FINAL
            if first >= _FINAL and CLOSE <= opcode <= PONG and len(payload) < 126:
                yield opcode, payload
                continue
            message = (self._begun or b"") + payload
            if opcode != (BINARY if self._begun is None else _CONTINUATION) or len(message) > _MESSAGE_MAX_BYTES:
                raise ProtocolError("a WebSocket message has an unexpected type or size")
            self._begun = None if first >= _FINAL else message
            if first >= _FINAL:
                yield BINARY, message

    def _next_fragment(self) -> tuple[int, bytes] | None:
        data = self._unread
        if len(data) < 2 or len(data) < (start := {126: 4, 127: 10}.get(data[1], 2)):
            return None
        size = data[1] if start == 2 else int.from_bytes(data[2:start], "big")
        if data[1] & _MASKED or size > _MESSAGE_MAX_BYTES:
            raise ProtocolError("a WebSocket frame is masked or too long")
        if len(data) < start + size:
            return None
        fragment = data[0], bytes(data[start : start + size])
        del data[: start + size]
        return fragment
