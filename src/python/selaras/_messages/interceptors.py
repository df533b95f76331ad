"""Carries context, such as a tenant, from the sender of a message to its handler."""

from __future__ import annotations

from collections.abc import Iterable, Iterator, Mapping, Sequence
from contextlib import AbstractContextManager, contextmanager, nullcontext
from dataclasses import replace
from typing import Any

from .messages import Message, Outgoing


class Interceptor:
    """Override either method or both, and pass an instance in the client's `interceptors`."""

    def on_send(self, destination: str) -> Mapping[str, Any] | None:
        """Returns properties to add to a message for this queue or topic. Those that the caller passes win."""
        return None

    def around(self, message: Message) -> AbstractContextManager[object]:
        """Returns a context manager in which the handler runs. It cannot suppress the handler's exception."""
        return nullcontext()


def checked(interceptors: Iterable[Interceptor]) -> tuple[Interceptor, ...]:
    result = tuple(interceptors)
    if not all(isinstance(it, Interceptor) for it in result):
        raise TypeError(f"interceptors must be instances of Interceptor, not {result!r}")
    return result


def with_context(interceptors: Sequence[Interceptor], destination: str, message: Outgoing) -> Outgoing:
    added = {
        name: value
        for interceptor in interceptors
        for name, value in (interceptor.on_send(destination) or {}).items()
        if value is not None
    }
    return replace(message, properties={**added, **(message.properties or {})}) if added else message


def around(interceptors: Sequence[Interceptor], message: Message) -> AbstractContextManager[None]:
    """The first interceptor is the outermost."""
    return _nested(interceptors, message) if interceptors else nullcontext()


@contextmanager
def _nested(interceptors: Sequence[Interceptor], message: Message) -> Iterator[None]:
    suppressed = None
    try:
        with interceptors[0].around(message):
            try:
                with around(interceptors[1:], message):
                    yield
            except BaseException as failure:
                suppressed = failure
                raise
        if suppressed is not None:
            raise suppressed
    finally:
        del suppressed  # its traceback refers to this frame
