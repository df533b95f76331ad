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
_REAP_SECONDS = 5
_KEEPER = "import sys; sys.path[:] = sys.argv.pop(1), *filter(None, sys.path); import keeper; keeper.main()"
_MAIN = "import sys; sys.path[:] = sys.argv[2:]; from selaras._command.child import main; main()"


class Process:
    """A new interpreter and not a fork, which would inherit the mutexes and connections of other threads.

    It runs below a keeper, which ends the programs that a job has started.
    """

    def __init__(self) -> None:
        with ExitStack() as theirs, ExitStack() as ours:
            self._lifeline, lifeline = _connect(ours, theirs)
            self._lifeline.setblocking(False)
            connection, channel = _connect(ours, theirs)
            self.channel = Channel(connection, _TICK_SECONDS)
            flags = subprocess._args_from_interpreter_flags()  # type: ignore[attr-defined]  # as multiprocessing does
            keeper = [sys.executable, "-S", "-c", _KEEPER, os.path.dirname(__file__), lifeline, channel]
            child = [sys.executable, *flags, "-u", "-c", _MAIN, channel, *sys.path]
            self._keeper = subprocess.Popen(
                [str(it) for it in keeper + child],
                stdin=subprocess.DEVNULL,
                pass_fds=(lifeline, channel),
                start_new_session=True,
            )
            self._descriptors = ours.pop_all()
        self._reported: list[int] = []
        self._has_ended = False

    @property
    def pid(self) -> int:
        return (self._reports() or [self._keeper.pid])[0]

    def is_alive(self) -> bool:
        return not self._has_ended and self._keeper.poll() is None

    def check_alive(self) -> None:
        """The channel of a dead process stays open if that has forked."""
        if not self.is_alive():
            raise ConnectionResetError

    def end(self, patience: float = 0) -> str:
        """Kills the process and its descendants after `patience` seconds, and returns how it has ended."""
        if not self._has_ended:
            self._has_ended = True
            self._wait(patience)
            with suppress(OSError):
                self._lifeline.shutdown(socket.SHUT_WR)
            self._wait(_REAP_SECONDS)
            self._reports()
            self._descriptors.close()
        status = self._reported[1] if len(self._reported) > 1 else self._keeper.returncode or -signal.SIGKILL
        if status >= 0:
            return f"process {self.pid} exited with status {status}"
        hint = "SIGKILL, perhaps for lack of memory" if status == -signal.SIGKILL else signal.strsignal(-status)
        return f"process {self.pid} was ended by signal {-status} ({hint})"

    def _reports(self) -> list[int]:
        """Returns the process id and the exit status, as far as the keeper has sent them."""
        with suppress(OSError):
            self._reported += map(int, self._lifeline.recv(64).split())
        return self._reported

    def _wait(self, seconds: float) -> None:
        with suppress(subprocess.TimeoutExpired):
            self._keeper.wait(seconds)


def _connect(ours: ExitStack, theirs: ExitStack) -> tuple[socket.socket, int]:
    near, far = socket.socketpair()
    return ours.enter_context(near), theirs.enter_context(far).fileno()
