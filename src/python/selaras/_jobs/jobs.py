"""Submits jobs, and asks what has become of them."""

from __future__ import annotations

import math
import os
import uuid
from collections.abc import Callable, Iterable
from dataclasses import dataclass, replace
from typing import Any, Literal, TypeAlias

from .._errors import JobFailedError, JobTimeoutError, ProblemError, SelarasError, UnavailableError, may_pass
from .._messages.messages import Outgoing
from .._messages.sender import Send, Sender, outgoing
from .._support.pending import Pending
from .._support.threads import Cancelled, Flag, backoff, now
from .._transport.transport import Call, Transport
from .._values import Duration, Fence, millis, seconds, segment

JobState: TypeAlias = Literal["waiting", "running", "succeeded", "failed", "cancelled", "expired"]

Store: TypeAlias = Callable[[float], bool]
"""Waits for up to so many seconds until a part of a join is stored, and returns whether it is."""

WAIT_SECONDS = 60
_TURN_SECONDS = 5
_CROWDED_TURN_SECONDS = 0.5
_CROWD = 32
"""More waits of tasks than this take short turns, since they share a limited number of threads."""
_NEWEST = 16
_ANSWER_SECONDS = 3
_ID_MAX_CHARS = 256


@dataclass(frozen=True)
class JobStatus:
    """The record of a job at one moment. The progress of a join has the counts of its parts."""

    queue: str
    id: str
    state: JobState
    reason: str | None
    cancel_requested: bool
    progress: Any
    result: Any
    error: str | None
    deliveries: int
    created_at_ms: int
    started_at_ms: int | None
    ended_at_ms: int | None
    rerun_of: str | None = None
    """The id of the previous run."""
    rerun_as: str | None = None
    """The id of the next run."""

    @property
    def ended(self) -> bool:
        return self.state not in ("waiting", "running")


class NamedJob:
    """A job or a join, by its name. It holds no state of that."""

    def __init__(self, queue: str, job_id: str, duplicate: bool | None, store: Store | None = None) -> None:
        """`duplicate` is None while that is unknown, because the job is a part that waits for its batch."""
        self._store = store
        self._duplicate = duplicate
        self.queue = queue
        self.id = job_id

    @property
    def duplicate(self) -> bool:
        """Whether the id or unique name was taken, so that nothing was stored. For a part, this waits for its batch."""
        if self._duplicate is None:
            self._await_storing()
        return bool(self._duplicate)

    def _note_stored(self, duplicate: bool) -> None:
        self._duplicate = self._duplicate is None and duplicate
        self._store = None

    def _await_storing(self) -> None:
        if store := self._store:
            store(math.inf)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.id} of {self.queue!r}>"


class Job(NamedJob):
    """The handle of a job. If that is unique and has joined another, the handle acts on the other job."""

    def __init__(
        self, jobs: Jobs, queue: str, job_id: str, duplicate: bool | None = False, store: Store | None = None
    ) -> None:
        super().__init__(queue, job_id, duplicate, store)
        self._jobs = jobs

    def status(self) -> JobStatus:
        """Raises a ProblemError with the status 404 if the job is unknown, or its record has ended."""
        return status_of(self._ask("GET"))

    def wait(self, timeout: Duration = WAIT_SECONDS) -> JobStatus:
        """Returns the status when the job has ended in any way. Raises JobTimeoutError, after which the job goes on."""
        with Wait(self, timeout) as wait:
            while not (status := wait.take_turn()):
                pass
        return status

    def result(self, timeout: Duration = WAIT_SECONDS) -> Any:
        """Waits, and returns what the handler has returned. Raises JobFailedError unless the job has succeeded."""
        return result_of(self.wait(timeout))

    def cancel(self) -> JobState:
        """Ends a waiting job, or asks the handler of a running one to stop. Returns the state afterwards."""
        state: JobState = self._ask("POST", "/cancel")["state"]
        return state

    def rerun(self) -> Job:
        """Runs a failed job again as a new job, or repairs a join. Repeating the call returns the same rerun."""
        try:
            return self._jobs.stored(self.queue, self._ask("POST", "/rerun"))
        except ProblemError as refusal:
            if refusal.status != 409 or (joined := self._ask("GET")["job_id"]) == self.id:
                raise
        return Job(self._jobs, self.queue, joined).rerun()

    def latest(self) -> Job:
        """Looks up the newest rerun of this job. Without one, that is the job itself."""
        return self._jobs.stored(self.queue, self._ask("GET", "?latest=true"))

    def _ask(self, method: str, rest: str = "") -> dict[str, Any]:
        self._await_storing()
        answer = self._jobs.transport.send(Call(method, path_of("job", self) + rest, needs_id=False))
        return joined._ask(method, rest) if (joined := self._joined_in(answer)) else answer

    def _joined_in(self, answer: dict[str, Any]) -> Job | None:
        return Job(self._jobs, self.queue, answer["duplicate_of"]) if "duplicate_of" in answer else None


class Wait:
    """Waits in turns, each with one node, and so outlasts any outage that ends in time."""

    def __init__(self, job: Job, timeout: Duration) -> None:
        self._job = job
        self._jobs = job._jobs
        self._seconds = seconds("timeout", timeout)
        self._end = now() + self._seconds
        self._ended = Flag()
        self._failures = 0
        self._number = self._jobs.waits_begun = self._jobs.waits_begun + 1

    def __enter__(self) -> Wait:
        self._jobs.waits[self._ended] = os.getpid()
        return self

    def __exit__(self, *failure: object) -> None:
        del self._jobs.waits[self._ended]
        self._ended.set()

    def lane(self) -> tuple[str, float]:
        """Returns the line in which a task queues for its next turn, and for how long at most.

        The newest waits and those at their deadline have their own lines, so a backlog of others cannot delay them.
        """
        left = self._end - now()
        if left <= 0:
            return "due", math.inf
        if len(self._jobs.waits) > _CROWD and self._jobs.waits_begun - self._number < _NEWEST:
            return "newest", min(left, _CROWDED_TURN_SECONDS)
        return "others", left

    def take_turn(self, shares_threads: bool = False) -> JobStatus | None:
        """Returns None if another turn is needed."""
        if (store := self._job._store) and not store(self._end - now()):
            raise JobTimeoutError(f"{self._job!r} is not stored yet after {self._seconds:g} seconds")
        longest = _CROWDED_TURN_SECONDS if shares_threads and len(self._jobs.waits) > _CROWD else _TURN_SECONDS
        try:
            return self._look(max(0, min(longest, self._end - now())))
        except Cancelled:
            raise UnavailableError(f"the client was closed during the wait for {self._job!r}") from None

    def _look(self, wait: float) -> JobStatus | None:
        path = f"{path_of('job', self._job)}?wait_ms={millis('wait', wait)}"
        call = Call("GET", path, wait=wait, needs_id=False, once=wait > 0)
        transport = self._jobs.transport
        try:
            answer = transport.send(call, min(transport.timeout, _ANSWER_SECONDS), self._ended)
        except SelarasError as failure:
            if not wait or not may_pass(failure):
                raise
            self._failures += 1
            self._ended.sleep(min(backoff(self._failures), self._end - now()))
            return None
        self._failures = 0
        if joined := self._job._joined_in(answer):
            self._job = joined
            return None
        if (status := status_of(answer)).ended:
            return status
        if now() >= self._end:
            raise JobTimeoutError(f"{_name_of(status)} is still {status.state} after {self._seconds:g} seconds")
        return None


class Jobs:
    """What the handles of one client share."""

    def __init__(self, transport: Transport, sender: Sender) -> None:
        self._sender = sender
        self.transport = transport
        self.interceptors = sender.interceptors
        self.open_joins = Pending("joins")
        self.waits_begun = 0
        self.waits: dict[Flag, int] = {}
        """What ends each wait, and its process."""

    def send_of(self, queue: str, message: Outgoing, fence: Fence | None) -> Send:
        return self._sender.prepare(self._sender.path_of("queue", queue), _with_id(message), fence, is_job=True)

    def submit(self, queue: str, message: Outgoing, fence: Fence | None) -> Job:
        send = self.send_of(queue, message, fence)
        return self.stored(queue, self._sender.store(send))

    def submit_all(self, queue: str, messages: Iterable[Any], fence: Fence | None) -> list[Job]:
        path, jobs = self._sender.path_of("queue", queue), [_with_id(message) for message in outgoing(messages)]
        return [self.stored(queue, answer) for answer in self._sender.store_many(path, jobs, fence, are_jobs=True)]

    def stored(self, queue: str, answer: dict[str, Any]) -> Job:
        return Job(self, queue, answer["job_id"], answer.get("duplicate", False))

    def end_waits(self) -> None:
        for ended, owner in self.waits.copy().items():
            if owner == os.getpid():
                ended.set()


def path_of(kind: Literal["job", "join"], job: NamedJob) -> str:
    return f"/{kind}/{segment(job.queue)}/{segment(job.id)}"


def placed(message: Outgoing, job_id: str, spare: int = 0) -> str:
    """The id chooses the partition, so it begins with what chooses that of the message.

    That is left out unless it fits with `spare` more characters, which only a queue with several partitions refuses.
    """
    place = message.key or message.name
    whole = f"{{{place}}}{job_id}"
    return whole if place and len(whole.encode("utf-16-le", "replace")) // 2 + spare <= _ID_MAX_CHARS else job_id


def _with_id(message: Outgoing) -> Outgoing:
    return message if message.job_id is not None else replace(message, job_id=placed(message, uuid.uuid4().hex))


def status_of(answer: dict[str, Any]) -> JobStatus:
    return JobStatus(
        answer["queue"],
        answer["job_id"],
        answer["state"],
        answer.get("reason"),
        answer.get("cancel_requested", False),
        answer.get("progress"),
        answer.get("result"),
        answer.get("error"),
        answer["deliveries"],
        answer["created_at"],
        answer.get("started_at"),
        answer.get("ended_at"),
        answer.get("rerun_of"),
        answer.get("rerun_as"),
    )


def _name_of(job: JobStatus) -> str:
    return f"the job {job.id} of {job.queue!r}"


def result_of(job: JobStatus) -> Any:
    if job.state != "succeeded":
        raise JobFailedError.of(job.queue, job.id, job.state, job.reason, job.error)
    return job.result
