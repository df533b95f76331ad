"""What becomes of a message whose handler has failed."""

from __future__ import annotations

import time
import traceback
from contextlib import suppress
from typing import TYPE_CHECKING, Any

from .._errors import CancelRequestedError, QueueFullError, SelarasError, UnavailableError
from .._support.threads import log
from .._values import Duration, millis

if TYPE_CHECKING:
    from .._messages.messages import Message

_TEXT_MAX_CHARS = 1000
_CAUSES_MAX = 6
_TRACE_MAX_CHARS = 4000
_TRACE_ENTRY_MAX_CHARS = 500


class Reject(Exception):
    """Raised by a handler: the message becomes a dead letter at once."""


class Retry(Exception):
    """Raised by a handler: the message comes again after this delay, and not as the retry policy says."""

    def __init__(self, reason: str = "", *, delay: Duration = 0) -> None:
        super().__init__(reason)
        self.delay_ms = millis("delay", delay)


def nack_of(failure: BaseException, is_aborted: bool) -> dict[str, Any]:
    """Returns the members of the nack."""
    error = {"error": _text(failure)}
    request = _request_in(failure)
    if isinstance(request, Reject):
        return {**error, "dead": True}
    if isinstance(request, Retry):
        return {**error, "delay_ms": request.delay_ms}
    # A stop, a failure of the cluster or the cancellation of another job in a list is not the fault of the message.
    # A batch that is partly stored is not excused, since each delivery would store that part again.
    cause = failure if isinstance(failure, SelarasError) else failure.__cause__
    if is_aborted or isinstance(cause, UnavailableError | QueueFullError | CancelRequestedError):
        return {**error, "excused": True}
    return error


def _request_in(failure: BaseException) -> Reject | Retry | None:
    """Returns the outermost Reject or Retry, even if a task group or `raise ... from` has wrapped it.

    An exception that merely occurred while one of them was handled is a failure of its own.
    """
    chain, seen = [failure], {id(failure)}
    for it in chain:  # which grows meanwhile
        if isinstance(it, Reject | Retry):
            return it
        for inner in (*_members_of(it), it.__cause__):
            if isinstance(inner, BaseException) and id(inner) not in seen:
                seen.add(id(inner))
                chain.append(inner)
    return None


def _members_of(failure: BaseException) -> tuple[object, ...]:
    members = getattr(failure, "exceptions", ())  # of an ExceptionGroup
    return members if isinstance(members, tuple) else ()


def stack_trace_of(failure: BaseException) -> str:
    """Keeps both ends of a long traceback: the root cause comes first, and the final exception last."""
    try:
        entries = traceback.format_exception(failure, limit=-20)
    except Exception:
        entries = [_line(failure)]
    text = "\n".join(entry[:_TRACE_ENTRY_MAX_CHARS].removesuffix("\n") for entry in entries)
    if len(text) > _TRACE_MAX_CHARS:
        half = _TRACE_MAX_CHARS // 2
        text = f"{text[:half]}\n...\n{text[-half:]}"
    return text.encode(errors="replace").decode()


def overdue(nack: dict[str, Any], cause: str) -> dict[str, Any]:
    """Past the time limit, the attempt counts and names the limit, whatever the interrupted handler has raised."""
    error = nack["error"] if cause in nack["error"] else f"{cause}: {nack['error']}"[:_TEXT_MAX_CHARS]
    return {name: value for name, value in nack.items() if name != "excused"} | {"error": error}


def log_failure(failure: BaseException, queue: str, messages: list[Message]) -> None:
    ids = [message.id for message in messages]
    what = f"the message {ids[0]}" if len(ids) == 1 else f"each of the messages {', '.join(ids)}"
    request = _request_in(failure)
    if isinstance(request, Reject):
        log.warning("%s of %r becomes a dead letter: %s", what, queue, _text(failure))
    elif isinstance(request, Retry):
        log.warning("%s of %r %s: %s", what, queue, _outlook(messages, request.delay_ms), _text(failure))
    elif isinstance(failure, CancelRequestedError):
        log.info("%s of %r is given up: %s", what, queue, failure)
    else:
        log.warning("%s of %r has failed: %s", what, queue, _line(failure), exc_info=failure)


def _outlook(messages: list[Message], delay_ms: int | None) -> str:
    """Promises no retry that a time to live will prevent."""
    due_ms = time.time() * 1000 + (delay_ms or 0)
    expiring = sum(it.expires_at_ms is not None and it.expires_at_ms <= due_ms for it in messages)
    if expiring == len(messages):
        return f"expires before its retry in {delay_ms} ms"
    return f"is to come again in {delay_ms} ms" + (", unless it expires first" if expiring else "")


def _text(failure: BaseException) -> str:
    """Names a failure and its causes. Each gets its share of the text, so that a long one hides no other."""
    chain = _with_causes(failure)
    share = _TEXT_MAX_CHARS // len(chain) - (15 if len(chain) > 1 else 0)
    return "; caused by ".join(_line(it)[:share] for it in chain).encode(errors="replace").decode()


def _with_causes(failure: BaseException) -> list[BaseException]:
    chain = [failure]
    for it in chain:  # which grows meanwhile
        cause = it.__cause__ if it.__suppress_context__ else it.__context__
        for inner in (*_members_of(it), cause):
            if isinstance(inner, BaseException) and len(chain) < _CAUSES_MAX and not any(inner is x for x in chain):
                chain.append(inner)
    return chain


def _line(failure: BaseException) -> str:
    with suppress(Exception):
        if text := str(failure):
            return f"{type(failure).__name__}: {text}"
    return type(failure).__name__
