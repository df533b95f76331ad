"""The program of a child process. Jobs run on its main thread, while another one listens to the worker."""

from __future__ import annotations

import asyncio
import os
import queue
import resource
import signal
import socket
import sys
from contextlib import suppress
from contextvars import Context
from pathlib import Path

from .._client import stop_signals
from .._messages.messages import Message
from .._support.threads import spawn
from .._tasks.kinds import Kind
from .._workers.aio_handling import call_async
from .application import Application, Loader
from .channel import Channel
from .relayed import RelayedJob
from .script import Script


def main() -> None:
    connection = int(sys.argv[1])
    os.set_inheritable(connection, False)
    channel = Channel(socket.socket(fileno=connection), None)

    def serve() -> None:
        application = Loader(*loader).load()
        with application.client:
            _Child(channel, application, memory_max_mib).serve()

    with stop_signals():  # systemd signals all processes of a service, but the worker decides when this one stops
        sys.argv[:], loader, script, memory_max_mib = channel.receive()
        if not (script and Script(*script).run_until_command(serve)):
            serve()


class _Child:
    def __init__(self, channel: Channel, application: Application, memory_max_mib: int | None) -> None:
        self._channel = channel
        self._kinds = {kind.queue: kind for kind in application.kinds.values()}
        self._interceptors = application.interceptors + application.client._sender.interceptors
        self._memory_max_mib = memory_max_mib
        self._jobs: queue.SimpleQueue[RelayedJob | None] = queue.SimpleQueue()
        self._loop = asyncio.new_event_loop()
        self._pid = os.getpid()

    def serve(self) -> None:
        spawn("channel", self._listen)
        self._channel.send("ready")
        while job := self._jobs.get():
            Context().run(self._handle, job)
            if os.getpid() != self._pid:  # the job has forked, and its copy must not answer too
                os._exit(_exit_status(job))
            is_too_large = self._memory_max_mib is not None and _resident_bytes() > self._memory_max_mib << 20
            self._channel.send("done", *job.end(), is_too_large)

    def _handle(self, job: RelayedJob) -> None:
        run = job.run
        try:
            if not run.begin():
                return
            if job.kind.is_async:
                self._complete(self._loop.create_task(call_async(run)))
            else:
                run.call()
        except BaseException as failure:
            run.fail(failure, run.messages)

    def _complete(self, task: asyncio.Task[None]) -> None:
        """An exit in another task interrupts the loop. This one must not be left to resume during the next job."""
        task.add_done_callback(lambda _: self._loop.stop())
        while not task.done():
            with suppress(SystemExit, KeyboardInterrupt):
                self._loop.run_forever()
        task.result()

    def _listen(self) -> None:
        try:
            while True:
                match self._channel.receive():
                    case "job", name, *terms:
                        kind = self._kinds.get(name) or Kind(name, _missing, {})
                        self._jobs.put(job := RelayedJob(self._channel, kind, self._interceptors, *terms))
                    case ("exit",):
                        self._jobs.put(None)
                    case frame:
                        job.hear(frame)
        finally:  # the worker has gone
            os.killpg(self._pid, signal.SIGKILL)


def _missing(message: Message) -> None:
    raise LookupError(f"the task of {message.queue!r} has been removed since the worker started")


def _exit_status(job: RelayedJob) -> int:
    status = job.run.exit.code or 0 if job.run.exit else job.run.messages[0]._nack is not None
    return status if isinstance(status, int) else 1


def _resident_bytes() -> int:
    if sys.platform == "linux":
        return int(Path("/proc/self/statm").read_text().split()[1]) * resource.getpagesize()
    else:  # other systems report only the peak
        return resource.getrusage(resource.RUSAGE_SELF).ru_maxrss * (1 if sys.platform == "darwin" else 1024)
