"""The frames of a link, as docs/reference/link.md describes them."""

from __future__ import annotations

import struct

from .responses import RESPONSE_MAX_BYTES, Request
from .websocket import ProtocolError

PROTOCOL = "selaras.v1"
WELCOME, ASK, CANCEL, PUSH, REPLY, PART, LAST_PART, END_OF_WAIT, NOTE = range(1, 10)
_HEAD = struct.Struct(">Bi")
_NO_CONTENTS_OR_CREDIT = bytes(8)
_INTERLEAVES = 2
"""The feature with which the results of a subscription may overtake each other."""
_PUSH_OVERHEAD_BYTES = 512


def frame(kind: int, call_id: int, *strings: bytes) -> bytes:
    return _HEAD.pack(kind, call_id) + b"".join(len(it).to_bytes(4, "big") + it for it in strings)


def ask_frame(call_id: int, request: Request) -> bytes:
    strings = (request.method.encode(), request.path.encode(), request.authorization.encode(), request.data or b"")
    features = _INTERLEAVES if request.path == "/receive" else 0
    return frame(ASK, call_id, *strings) + _NO_CONTENTS_OR_CREDIT + features.to_bytes(4, "big")


class Frame:
    """A received frame, whose fields are read in their order."""

    def __init__(self, data: bytes) -> None:
        self._data = data
        self._at = 0
        self.size = len(data)
        self.kind, self.call_id = _HEAD.unpack(self._take(_HEAD.size))
        self.pushes: list[Frame] = []
        """Those that have come before this note or reply."""

    def has_more(self) -> bool:
        return self._at < len(self._data)

    def number(self, size: int = 4) -> int:
        return int.from_bytes(self._take(size), "big")

    def text(self) -> str:
        return self.string().decode(errors="replace")

    def string(self) -> bytes:
        return self._take(self.number())

    def _take(self, count: int) -> bytes:
        self._at += count
        if self._at > len(self._data):
            raise ProtocolError("a frame is cut off")
        return self._data[self._at - count : self._at]


class FrameReader:
    """Joins the parts of large frames, and keeps the pushes of a call for its next note or reply."""

    def __init__(self) -> None:
        self._begun: dict[int, bytearray] = {}
        self._pushes: dict[int, list[Frame]] = {}
        self._bytes = 0

    def has_begun(self, call_id: int) -> bool:
        """Any thread may ask. Parts can have ids of their own, so it looks at the frames that they begin."""
        ids = (bytes(it[1 : _HEAD.size]) for it in list(self._begun.values()))
        return call_id.to_bytes(4, "big") in ids or call_id in self._pushes

    def read(self, message: bytes) -> Frame | None:
        """Returns None for a push, or if more parts follow."""
        if not (whole := self._join(message)):
            return None
        if whole.kind == PUSH:
            self._count(_cost_of(whole))
            self._pushes.setdefault(whole.call_id, []).append(whole)
            return None
        whole.pushes = self._pushes.pop(whole.call_id, [])
        self._count(-sum(map(_cost_of, whole.pushes)))
        return whole

    def _count(self, more: int) -> None:
        self._bytes += more
        if self._bytes > RESPONSE_MAX_BYTES:
            raise ProtocolError("the unfinished responses are too large")

    def _join(self, message: bytes) -> Frame | None:
        part = Frame(message)
        if part.kind not in (PART, LAST_PART):
            return part
        if not part.has_more():
            raise ProtocolError("a part of a frame is empty")
        self._count(len(message) - _HEAD.size)
        self._begun.setdefault(part.call_id, bytearray()).extend(message[_HEAD.size :])
        if part.kind == PART:
            return None
        whole = self._begun.pop(part.call_id)
        self._count(-len(whole))
        return Frame(bytes(whole))


def _cost_of(push: Frame) -> int:
    return push.size + _PUSH_OVERHEAD_BYTES
