"""What a task submits its jobs to: a client, or the test that runs them inline."""

from __future__ import annotations

from typing import TYPE_CHECKING, Any, Protocol

from .._jobs.aio_jobs import AsyncJob
from .._jobs.jobs import Job
from .._messages.messages import JobOptions
from .._messages.sender import Sender
from .kinds import Kind

if TYPE_CHECKING:
    from typing_extensions import Unpack


class Client(Protocol):
    _sender: Sender

    def submit(self, queue: str, body: Any, **options: Unpack[JobOptions]) -> Job: ...


class AsyncClient(Protocol):
    @property
    def _client(self) -> Client: ...

    async def submit(self, queue: str, body: Any, **options: Unpack[JobOptions]) -> AsyncJob: ...


class InlineJob(Protocol):
    def run(self) -> Job: ...

    async def run_async(self) -> Job: ...


class Inline(Protocol):
    def submit(self, client: Client, kind: Kind, body: object, options: JobOptions) -> InlineJob: ...
