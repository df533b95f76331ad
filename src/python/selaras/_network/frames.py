"""The frames of a link, as docs/reference/link.md describes them."""

from __future__ import annotations

import struct

from .responses import RESPONSE_MAX_BYTES, Request
from .websocket import ProtocolError

PROTOCOL = "selaras.json.v1"
WELCOME, ASK, CANCEL, REPLY, PART, LAST_PART, END_OF_WAIT, NOTE = 1, 2, 3, 5, 6, 7, 8, 9
_HEAD = struct.Struct(">Bi")
_NO_CONTENTS_OR_CREDIT = bytes(8)
_INTERLEAVES = 2
"""The feature with which the results of a subscription may overtake each other."""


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
        self.kind, self.call_id = _HEAD.unpack(self._take(_HEAD.size))

    def number(self) -> int:
        return int.from_bytes(self._take(4), "big")

    def string(self) -> bytes:
        return self._take(self.number())

    def _take(self, count: int) -> bytes:
        self._at += count
        if self._at > len(self._data):
            raise ProtocolError("a frame is cut off")
        return self._data[self._at - count : self._at]


class FrameReader:
    """Joins the parts of large frames."""

    def __init__(self) -> None:
        self._begun: dict[int, bytearray] = {}
        self._bytes = 0

    def has_begun(self, call_id: int) -> bool:
        """Any thread may ask. Parts can have ids of their own, so it looks at the frames that they begin."""
        return any(it[1 : _HEAD.size] == call_id.to_bytes(4, "big") for it in list(self._begun.values()))

    def read(self, message: bytes) -> Frame | None:
        """Returns None if more parts follow."""
        part = Frame(message)
        if part.kind not in (PART, LAST_PART):
            return part
        self._bytes += len(message) - _HEAD.size
        if len(message) == _HEAD.size or self._bytes > RESPONSE_MAX_BYTES:
            raise ProtocolError("the parts of frames are empty or too large")
        self._begun.setdefault(part.call_id, bytearray()).extend(message[_HEAD.size :])
        if part.kind == PART:
            return None
        whole = self._begun.pop(part.call_id)
        self._bytes -= len(whole)
        return Frame(bytes(whole))
