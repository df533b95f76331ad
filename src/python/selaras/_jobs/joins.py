"""Joins: a message that comes when all parts have ended."""

from __future__ import annotations

import re
import uuid
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass, field
from typing import TYPE_CHECKING, Any, Literal, TypeAlias

from .._errors import JobFailedError, SelarasError
from .._messages.interceptors import with_context
from .._messages.messages import JobOptions, Message, Outgoing, TermOptions, encode_properties
from .._messages.sender import entry_of
from .._support.threads import log
from .._transport.transport import Call
from .._values import Duration, given, millis, segment, to_json
from .jobs import Job, Jobs, JobState, NamedJob, path_of, placed
from .parts import NewParts, PartIds

if TYPE_CHECKING:
    from typing_extensions import Unpack

Which: TypeAlias = Literal["all", "open", "failed"]

_PAGE_MAX = 1000
_RERUN_ID = re.compile(r"^(?:\{(.+)}|(\{.+}.+))~rerun-\d+$")


class JoinOptions(TermOptions, total=False):
    """The options of a message are those of the last step."""

    then: str
    """The queue of the last step, in which the join is too."""
    message: Any
    queue: str
    """In the place of `then`: the queue of a join that sends no message."""
    join_id: str | None
    deadline: Duration | None
    fail_fast: bool
    only_on_success: bool


@dataclass(frozen=True)
class Part:
    """A part of a join, with the outcome that the join has copied."""

    queue: str
    id: str
    state: JobState | Literal["open"]
    reason: str | None
    error: str | None
    _result: Any = field(repr=False)

    def result(self) -> Any:
        """Raises JobFailedError unless the part has succeeded, and the join had room for its result."""
        if self.state != "succeeded" or self.reason == "result_dropped":
            raise JobFailedError.of(self.queue, self.id, self.state, self.reason, self.error)
        return self._result


class Join(Job):
    """The handle of a join. Within its block it takes parts, which are sent in batches."""

    def __init__(self, jobs: Jobs, name: NamedJob, ids: PartIds, last_step: str | None = None) -> None:
        super().__init__(jobs, name.queue, name.id, name.duplicate)
        self._ids = ids
        self._last_step = last_step
        self._spares_parts = False
        """Whether a failure cancels only the last step, since the parts are the work of others."""
        self._parts = NewParts(jobs.transport, path_of("join", self) + "/parts")

    @property
    def last_step(self) -> Job:
        """The job that the message of the join is. It can be awaited, and be a part of the next join."""
        if self._last_step is None:
            raise ValueError("only a join that was made with `then` has a last step")
        return Job(self._jobs, self.queue, self._last_step, self.duplicate)

    def submit(self, queue: str, body: Any, **options: Unpack[JobOptions]) -> Job:
        """Adds a new job, which is stored by the end of the block."""
        job, part = self._new_part(queue, Outgoing(body, **options))
        self._parts.put(to_json(part), job)
        return job

    def add(self, *jobs: NamedJob) -> None:
        """Adds jobs or joins that exist, also ones that have ended."""
        for job in jobs:
            part = existing_part(job)
            job._await_storing()
            self._parts.put(to_json(part))

    def _new_part(self, queue: str, message: Outgoing) -> tuple[Job, dict[str, Any]]:
        segment(queue)
        if message.unique_until is not None:
            raise TypeError("unique_until is not for a new part; submit the job, and add() its handle to the join")
        part = {"queue": queue, **entry_of(message, is_job=True)}
        if message.job_id is None:
            part["job_id"] = placed(message, self._ids.next_for(part))
        # The context comes after the id, since it may differ when the block is retried.
        part |= given(properties=encode_properties(with_context(self._jobs.interceptors, queue, message).properties))
        # A random id is a duplicate only of a retried request.
        duplicate = False if message.job_id is None and self._ids.are_random else None
        return Job(self._jobs, queue, part["job_id"], duplicate, self._parts.flush), part

    def _seal(self) -> None:
        self._jobs.transport.send(Call("POST", path_of("join", self) + "/seal", needs_id=False))

    def _abandon(self) -> None:
        """A join with a chosen id stays open, so that a retry can finish it."""
        if not self._ids.are_random:
            return
        try:
            if self._spares_parts:
                self.last_step.cancel()
                self._seal()
            else:
                self.cancel()
        except SelarasError as failure:
            log.warning("%r could not be cancelled, and ends at its deadline: %s", self, failure)


def existing_part(job: NamedJob) -> dict[str, Any]:
    if not isinstance(job, NamedJob):
        raise TypeError(f"a part must be the handle of a job or a join, not {job!r}")
    return {"queue": job.queue, "job_id": job.id}


def create(
    jobs: Jobs,
    *,
    then: str | None = None,
    message: Any = None,
    queue: str | None = None,
    join_id: str | None = None,
    deadline: Duration | None = None,
    fail_fast: bool = False,
    only_on_success: bool = False,
    **options: Unpack[TermOptions],
) -> Join:
    if (then is None) == (queue is None):
        raise TypeError("a join needs either `then`, the queue of its last step, or a `queue` if it has none")
    if then is None and (message is not None or options):
        raise TypeError("the message of a join and its options need `then`")
    last, unique = Outgoing(message, **options), uuid.uuid4().hex
    name = NamedJob(then or queue or "", placed(last, unique, len(":then")) if join_id is None else join_id, False)
    path = path_of("join", name)
    body = given(deadline_ms=millis("deadline", deadline), fail_fast=fail_fast, only_on_success=only_on_success)
    if then is not None:
        has_place = name.id.startswith("{") and name.id.rfind("}") > 1
        body |= entry_of(with_context(jobs.interceptors, then, last))
        body["job_id"] = f"{name.id}:then" if has_place else f"{{{name.id}}}then"
    answer = jobs.transport.send(Call("PUT", path, body, needs_id=False))
    name._duplicate = join_id is not None and answer.get("duplicate", False)  # else it is of a repeated attempt
    if join_id is None:
        return Join(jobs, name, PartIds(None), body.get("job_id"))
    stored = Job(jobs, name.queue, name.id)._ask("GET")
    # The time tells this join from an earlier one with its id, whose parts may still have records.
    return Join(jobs, name, PartIds([name.queue, name.id, str(stored.get("created_at"))]), body.get("job_id"))


def reopen(jobs: Jobs, message: Message, join_id: str | None) -> Join:
    """Returns the join of which the message is a part."""
    if message.job_id is None:
        raise ValueError(f"{message!r} is no job, and so is a part of no join")
    record = Job(jobs, message.queue, message.job_id)._ask("GET")
    joins: list[dict[str, str]] = []
    for join in record.get("part_of", []):
        if join_id is None or _is_run_of(join, join | {"job_id": join_id}):
            joins = [it for it in joins if not _is_run_of(join, it)] + [join]  # a repair replaces the failed join
    if len(joins) != 1:
        what = "several joins; choose one with join_id" if joins else f"no join{f' {join_id}' if join_id else ''}"
        raise ValueError(f"the job {message.job_id} of {message.queue!r} is a part of {what}")
    name = NamedJob(joins[0]["queue"], joins[0]["job_id"], False)
    # The scope must be the same in every run and release. The time tells this job from an earlier one with its id.
    first = record.get("first_run", record)
    first_join = next((it["job_id"] for it in first.get("part_of", []) if _is_run_of(joins[0], it)), _stem(name.id))
    return Join(jobs, name, PartIds([name.queue, first_join, message.queue, first["job_id"], str(first["created_at"])]))


def _stem(job_id: str) -> str:
    """Removes what a rerun adds to an id. A first id that was enclosed in braces loses those too."""
    return _RERUN_ID.sub(r"\1\2", job_id)


def _is_run_of(join: dict[str, str], other: dict[str, str]) -> bool:
    stem = _stem(join["job_id"])
    is_repair = stem != join["job_id"] and _stem(other["job_id"]) in (stem, "{" + stem + "}")
    return join == other or (is_repair and join["queue"] == other["queue"])


@contextmanager
def filling(join: Join, is_own: bool) -> Iterator[Join]:
    """Stores all parts at the end of the block. Only the one who has made the join seals or cancels it."""
    try:
        yield join
        join._parts.close()
    except BaseException:
        join._parts.drop()
        if is_own:
            join._abandon()
        raise
    if is_own:
        join._seal()


def prepare_after(jobs: Iterable[NamedJob], options: JoinOptions) -> list[NamedJob]:
    """Checks the arguments before a join is made, and adds the default to the options."""
    options.setdefault("only_on_success", True)
    if "then" not in options:
        raise TypeError("after() needs `then`, the queue of the new job")
    return [job for job in jobs if existing_part(job)]


def _name_of(join: Message | NamedJob) -> NamedJob:
    if not isinstance(join, Message):
        return join
    if join.join is None:
        raise ValueError(f"{join!r} is not the last step of a join")
    return NamedJob(join.queue, join.join.id, False)


def require_complete(jobs: Jobs, join: Message | NamedJob) -> None:
    """Raises JobFailedError if the parts of the join may be only some of those that were meant."""
    name = _name_of(join)
    outcome = join.join if isinstance(join, Message) else None
    record = vars(outcome) if outcome else Job(jobs, name.queue, name.id)._ask("GET")
    state, reason = record["state"], record.get("reason")
    is_open = state in ("waiting", "running")
    if state == "succeeded" or (is_open and record.get("join", {}).get("sealed")):
        return
    if reason == "part_failed":
        for part in Pages(jobs, join, "failed"):
            if part.reason != "join_ended":  # those were cancelled because of the real failure
                part.result()
    raise JobFailedError.of(name.queue, name.id, "open" if is_open else state, reason, record.get("error"))


class Pages:
    """Reads the parts of a join in the order in which they were added."""

    def __init__(self, jobs: Jobs, join: Message | NamedJob, state: Which) -> None:
        if state not in ("all", "open", "failed"):
            raise ValueError(f"state must be 'all', 'open' or 'failed', not {state!r}")
        self._jobs = jobs
        self._path = f"{path_of('join', _name_of(join))}/parts?state={state}&max={_PAGE_MAX}"
        if isinstance(join, Message) and join.job_id is not None:  # the id of its join may have been reused
            self._path += f"&final_step={segment(join.id)}"
        self._after = 0
        self.has_more = True

    def read(self) -> list[Part]:
        page = self._jobs.transport.send(Call("GET", f"{self._path}&after={self._after}", needs_id=False))
        self._after, self.has_more = page.get("next", 0), "next" in page
        return [
            Part(it["queue"], it["job_id"], it["state"], it.get("reason"), it.get("error"), it.get("result"))
            for it in page["parts"]
        ]

    def __iter__(self) -> Iterator[Part]:
        while self.has_more:
            yield from self.read()
