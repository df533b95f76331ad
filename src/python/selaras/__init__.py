"""Locks, queues and a cache of a Selaras cluster. Start with Selaras, or with AsyncSelaras for asyncio."""

from ._aio import AsyncCache, AsyncLock, AsyncPool, AsyncSelaras, AsyncWorker
from ._aio_jobs import AsyncJob, AsyncJoin
from ._cache import Cache, Entry
from ._client import Selaras
from ._errors import (
    CancelRequestedError,
    JobFailedError,
    JobTimeoutError,
    LockLostError,
    LockTimeoutError,
    NotAllowedError,
    PartlySentError,
    ProblemError,
    QueueFullError,
    SelarasError,
    StaleFenceError,
    UnavailableError,
)
from ._failures import Reject, Retry
from ._handling import current_message
from ._history import RerunSummary
from ._interceptors import Interceptor
from ._jobs import Job, JobState, JobStatus
from ._joins import Join, Part
from ._lock import Lock
from ._messages import JoinOutcome, Message, Outgoing
from ._pool import Pool
from ._schedules import ScheduledJob, ScheduleStatus
from ._tasks import AsyncTask, Task
from ._values import Fence
from ._worker import Worker

__all__ = [
    "AsyncCache",
    "AsyncJob",
    "AsyncJoin",
    "AsyncLock",
    "AsyncPool",
    "AsyncSelaras",
    "AsyncTask",
    "AsyncWorker",
    "Cache",
    "CancelRequestedError",
    "Entry",
    "Fence",
    "Interceptor",
    "Job",
    "JobFailedError",
    "JobState",
    "JobStatus",
    "JobTimeoutError",
    "Join",
    "JoinOutcome",
    "Lock",
    "LockLostError",
    "LockTimeoutError",
    "Message",
    "NotAllowedError",
    "Outgoing",
    "Part",
    "PartlySentError",
    "Pool",
    "ProblemError",
    "QueueFullError",
    "Reject",
    "RerunSummary",
    "Retry",
    "ScheduleStatus",
    "ScheduledJob",
    "Selaras",
    "SelarasError",
    "StaleFenceError",
    "Task",
    "UnavailableError",
    "Worker",
    "current_message",
]
