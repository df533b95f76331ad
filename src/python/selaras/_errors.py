"""The errors of this package."""

from __future__ import annotations

from typing import Any


class SelarasError(Exception):
    """The base of all errors of this package.

    `problem` is the problem document of the node, and is empty if no node has sent one. `may_have_been_applied` is
    true if the call may have taken effect although it has failed.
    """

    def __init__(self, text: str, problem: dict[str, Any] | None = None, may_have_been_applied: bool = False) -> None:
        super().__init__(text)
        self.problem = problem or {}
        self.may_have_been_applied = may_have_been_applied
        self.status: int | None = self.problem.get("status")
        self.title: str | None = self.problem.get("title")
        self.detail: str | None = self.problem.get("detail")


class UnavailableError(SelarasError):
    """No node has decided the call in time."""


class ProblemError(SelarasError):
    """A node has refused the call."""


class NotAllowedError(ProblemError):
    """The token is missing or invalid, or it gives no right to this call."""


class QueueFullError(ProblemError):
    """The queue or topic had no room for as long as the call waited."""


class StaleFenceError(ProblemError):
    """A later holder of the lock has shown its token."""


class LockTimeoutError(ProblemError):
    """Others held the lock for as long as the call waited."""


class LockLostError(SelarasError):
    """The lock has ended before it was released, so another holder may have worked at the same time."""


class PartlySentError(SelarasError):
    """Some messages of a batch are stored, and others are not.

    `results` has one entry for each message: its id, or the error that it has met.
    """

    results: list[str | SelarasError]


class JobFailedError(SelarasError):
    """A job has no result. Its `state` is failed, cancelled or expired; `reason` and `error` say why.

    A part of a join may also be open, or have succeeded with the reason result_dropped.
    """

    queue: str
    job_id: str
    state: str
    reason: str | None
    error: str | None

    @classmethod
    def of(cls, queue: str, job_id: str, state: str, reason: str | None, error: str | None) -> JobFailedError:
        what = _WITHOUT_RESULT.get(state, f"has {state}") + (f" ({reason})" if reason else "")
        failure = cls(f"the job {job_id} of {queue!r} {what}" + (f": {error}" if error else ""))
        vars(failure).update(queue=queue, job_id=job_id, state=state, reason=reason, error=error)
        return failure


class JobTimeoutError(SelarasError):
    """A job has not ended for as long as the call waited. It goes on."""


class CancelRequestedError(SelarasError):
    """Somebody has cancelled the job of this handler. If the handler lets this pass, the job ends as cancelled."""


_WITHOUT_RESULT = {
    "cancelled": "was cancelled",
    "open": "has not ended",
    "succeeded": "has succeeded, but its join had no room for the result",
}
_BY_STATUS: dict[int, type[SelarasError]] = {401: NotAllowedError, 403: NotAllowedError, 503: UnavailableError}
_BY_TITLE: dict[str, type[ProblemError]] = {
    "queue full": QueueFullError,
    "topic full": QueueFullError,
    "too many messages": QueueFullError,
    "stale fencing token": StaleFenceError,
    "locked by another holder": LockTimeoutError,
}


def may_pass(failure: SelarasError) -> bool:
    """Whether the same call may succeed later."""
    return isinstance(failure, UnavailableError) or failure.status == 429


def describe(problem: dict[str, Any]) -> str:
    return f"{problem.get('status')} {problem.get('title')}: {problem.get('detail')}"


def error_of(problem: dict[str, Any], may_have_been_applied: bool = False) -> SelarasError:
    kind = _BY_STATUS.get(problem.get("status", 0)) or _BY_TITLE.get(problem.get("title", ""), ProblemError)
    return kind(describe(problem), problem, may_have_been_applied or problem.get("may_have_been_applied", False))
