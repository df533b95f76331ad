"""Turns the push frames of a link into the messages that a response has over HTTP."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any

from .frames import Frame
from .responses import Push, parse_json

_TYPES_IN_JSON = ("boolean", "byte", "short", "int", "long")


def read_push(frame: Frame) -> Push:
    fields: dict[str, Any] = {
        "message_id": frame.text(),
        "receipt": frame.text(),
        "deliveries": frame.number(),
        "key": frame.text() or None,
        "priority": frame.number(),
        "expires_at": frame.number(8) or None,
        "traceparent": frame.text() or None,
        "tracestate": frame.text() or None,
        "properties": {frame.text(): _property(frame.text(), frame.text()) for _ in range(frame.number())},
    }
    content = frame.string()
    fields["name"] = frame.text() or None
    fields["job_id"] = frame.text() if frame.has_more() else None
    return Push({name: value for name, value in fields.items() if value is not None}, content)


def _property(kind: str, text: str) -> Any:
    if kind in _TYPES_IN_JSON:
        return parse_json(text.encode())
    return text if kind == "string" else {"type": kind, "value": text}


def with_messages(body: dict[str, Any], pushes: Sequence[Push]) -> dict[str, Any]:
    """Adds the messages to the body of their response. Raises Unreadable if Python cannot read one of them."""
    checkpoints = {it["receipt"]: it for it in body.get("checkpoints", ())}
    messages = [
        {"message": parse_json(content), **fields, **checkpoints.get(fields["receipt"], {})}
        for fields, content in pushes
    ]
    return body | {"messages": messages} if messages else body
