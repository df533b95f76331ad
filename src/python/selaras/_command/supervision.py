"""The worker's side of a job that runs in a child process."""

from __future__ import annotations

import math
from contextlib import suppress
from functools import partial

from .._errors import SelarasError
from .._support.threads import log, now, run_pooled_or_here
from .._workers.handling import STOP_SECONDS, Run
from .process import Process

_DYING_SECONDS = 0.5


class Supervision:
    """Relays progress, checkpoints, cancellation and the loss of the lease, and kills a job that must stop."""

    def __init__(self, process: Process, run: Run) -> None:
        self._process = process
        self._run = run
        self._message = run.messages[0]
        self._lease = self._message._lease
        self._has_told_cancel = self._has_told_loss = False
        self._kill_at = math.inf

    def carry_out(self) -> bool:
        """Returns whether the process can take another job. If it had to be killed, it is dead by then."""
        try:
            return self._relay()
        except OSError:
            cause = self._process.end(_DYING_SECONDS)
        except Exception as reason:
            self._process.end()
            cause = f"process {self._process.pid} was killed: {reason}"
        self._run.fail(ChildProcessError(cause), self._run.messages)
        return False

    def _relay(self) -> bool:
        message = self._message
        queue = str.__str__(message.queue)  # a frame cannot hold the member of an enum
        self._tell("job", queue, message._delivery, float(self._lease.length), self._lease.sent)
        while True:
            match self._process.channel.receive(self._watch):
                case "done", nack, result, progress, is_too_large:
                    self._note_progress(progress)
                    self._run.adopt(nack, result)
                    if is_too_large:
                        log.info("process %d is above its memory limit, and is replaced", self._process.pid)
                    return not is_too_large
                case "progress", message._receipt, progress:
                    self._note_progress(progress)
                case "ask", message._receipt, number, checkpoint:
                    run_pooled_or_here(partial(self._answer, number, checkpoint))
            self._watch()

    def _note_progress(self, progress: bytes | None) -> None:
        if progress != self._message._progress:
            self._message._progress = progress

    def _answer(self, number: int, checkpoint: bytes | None) -> None:
        failure = None
        try:
            if checkpoint is not None:
                self._message._store_checkpoint(checkpoint)
        except SelarasError as it:
            failure = (type(it).__name__, str(it), it.problem, it.may_have_been_applied)
        except Exception as it:  # from a token function
            failure = (SelarasError.__name__, repr(it), {}, False)
        with suppress(OSError):
            self._process.channel.send("answer", number, self._lease.sent, failure)

    def _watch(self) -> None:
        self._enforce_limits()
        if self._message.cancel_requested and not self._has_told_cancel:
            self._has_told_cancel = True
            self._tell("cancel")
        if not self._lease.is_held() and not self._has_told_loss:
            self._has_told_loss = True
            self._tell("lost", self._lease._why_lost, self._lease.is_gone, self._run._aborting.is_set())

    def _enforce_limits(self) -> None:
        """A lease that has merely run out in an outage is no reason to kill, since the job can still succeed."""
        self._process.check_alive()
        run, moment = self._run, now()
        run.watch(moment)
        if run._overdue:
            raise SelarasError(run._overdue)
        if self._lease.is_gone or run._aborting.is_set():
            self._kill_at = min(self._kill_at, moment + STOP_SECONDS)
        if moment >= self._kill_at:
            raise self._lease.loss()

    def _tell(self, *frame: object) -> None:
        self._process.channel.send(*frame, watch=self._enforce_limits)
