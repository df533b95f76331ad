"""One child process, as the worker sees it."""

from __future__ import annotations

import os
import signal
import socket
import subprocess
import sys
from contextlib import ExitStack, suppress

from .channel import Channel

_TICK_SECONDS = 0.05
_REAP_SECONDS = 1
_MAIN = "import sys; sys.path[:] = sys.argv[3:]; from selaras._command.child import main; main()"


class Process:
    """A new interpreter and not a fork, which would inherit the mutexes and connections of other threads.

    It leads a process group, so that the programs that a job starts end with it.
    """

    def __init__(self) -> None:
        with ExitStack() as theirs, ExitStack() as ours:
            connection, other_end = socket.socketpair()
            self.channel = Channel(ours.enter_context(connection), _TICK_SECONDS)
            theirs.enter_context(other_end)
            lifeline, held_end = os.pipe()
            theirs.callback(os.close, lifeline)
            ours.callback(os.close, held_end)
            passed = (other_end.fileno(), lifeline)
            flags = subprocess._args_from_interpreter_flags()  # type: ignore[attr-defined]  # as multiprocessing does
            command = [sys.executable, *flags, "-u", "-c", _MAIN, *map(str, (*passed, *sys.path))]
            self._process = subprocess.Popen(command, stdin=subprocess.DEVNULL, pass_fds=passed, start_new_session=True)
            self._descriptors = ours.pop_all()
        self._has_ended = False
        self.pid = self._process.pid

    def is_alive(self) -> bool:
        return not self._has_ended and self._process.poll() is None

    def check_alive(self) -> None:
        """The channel of a dead process stays open if that has forked."""
        if not self.is_alive():
            raise ConnectionResetError

    def end(self, patience: float = 0) -> str:
        """Kills what is left of the group after `patience` seconds, and returns how the process has ended."""
        if not self._has_ended:
            self._has_ended = True
            self._wait(patience)
            with suppress(ProcessLookupError, PermissionError):
                os.killpg(self.pid, signal.SIGKILL)
            self._wait(_REAP_SECONDS)
            self._descriptors.close()
        status = -signal.SIGKILL if self._process.returncode is None else self._process.returncode
        if status >= 0:
            return f"process {self.pid} exited with status {status}"
        hint = "SIGKILL, perhaps for lack of memory" if status == -signal.SIGKILL else signal.strsignal(-status)
        return f"process {self.pid} was ended by signal {-status} ({hint})"

    def _wait(self, seconds: float) -> None:
        with suppress(subprocess.TimeoutExpired):
            self._process.wait(seconds)
