"""What delivery needs of the workers and pools that it serves. Only the receiver's loop calls these."""

from __future__ import annotations

from collections.abc import Sequence
from typing import Any, Protocol

from .._support.threads import Flag
from .grants import Grant, Result


class Member(Protocol):
    """The worker of one queue in a pool."""

    queue: str
    _entry: dict[str, Any]
    _size: int
    _stopping: Flag

    def _busy(self) -> int: ...

    def _room(self) -> int: ...

    def _take(self, grant: Grant, result: Result) -> int: ...

    def _check_handlers(self) -> None: ...

    def _note_failure(self, failure: Exception) -> None: ...

    def _fail(self, failure: BaseException) -> None: ...


class Members(Protocol):
    """The workers that share the slots of a pool."""

    id: int

    @property
    def workers(self) -> Sequence[Member]: ...

    def refresh_soon(self) -> None: ...
