"""Locks, queues and a cache of a Selaras cluster. Start with Selaras, or with AsyncSelaras for asyncio."""

from ._aio import AsyncCache, AsyncLock, AsyncPool, AsyncSelaras, AsyncWorker
from ._cache.cache import Cache, Entry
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
from ._jobs.aio_jobs import AsyncJob, AsyncJoin
from ._jobs.history import RerunSummary
from ._jobs.jobs import Job, JobState, JobStatus
from ._jobs.joins import Join, Part
from ._jobs.schedules import ScheduledJob, ScheduleStatus
from ._locks.lock import Lock
from ._messages.interceptors import Interceptor
from ._messages.messages import JoinOutcome, Message, Outgoing
from ._tasks.tasks import AsyncTask, Task
from ._values import Fence
from ._workers.failures import Reject, Retry
from ._workers.handling import current_message
from ._workers.pool import Pool
from ._workers.worker import Worker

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
