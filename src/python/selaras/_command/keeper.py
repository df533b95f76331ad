"""The program between the worker and each child process. It ends the child together with all its descendants.

On Linux it adopts their orphans, so none escapes by leaving its process group or its parent. It is a process of its
own, so that it also acts after the child or the worker has crashed, and it imports nothing else of this package.

Its arguments are the descriptors of the lifeline and the channel, and the child's command. It writes the child's
process id and exit status to the lifeline, and kills the child when the worker shuts down its end.
"""

from __future__ import annotations

import os
import signal
import sys
import threading
from collections.abc import Iterator
from contextlib import suppress

_PR_SET_PDEATHSIG, _PR_SET_CHILD_SUBREAPER = 1, 36


def main() -> None:
    lifeline, channel = map(int, sys.argv[1:3])
    os.set_inheritable(lifeline, False)
    for number in (signal.SIGTERM, signal.SIGINT):  # systemd signals all processes of a service
        signal.signal(number, lambda *_: None)
    _prctl(_PR_SET_CHILD_SUBREAPER, 1)
    child = _start(sys.argv[3:])
    os.close(channel)
    _report(lifeline, child)
    threading.Thread(target=_kill_at_end_of, args=(lifeline, child), daemon=True).start()
    while (ended := os.wait())[0] != child:
        pass
    _report(lifeline, status := os.waitstatus_to_exitcode(ended[1]))
    with suppress(OSError):
        os.killpg(child, signal.SIGKILL)
    if status:  # a child that has retired leaves alone what its jobs have detached on purpose
        _kill_orphans()


def _start(command: list[str]) -> int:
    if child := os.fork():
        return child
    try:
        os.setpgid(0, 0)
        _prctl(_PR_SET_PDEATHSIG, signal.SIGKILL)
        os.execv(command[0], command)
    finally:
        os._exit(127)


def _prctl(option: int, value: int) -> None:
    if sys.platform == "linux":
        with suppress(ImportError, OSError, AttributeError):  # which leaves the process group
            import ctypes

            ctypes.CDLL(None).prctl(option, *map(ctypes.c_ulong, (value, 0, 0, 0)))


def _report(lifeline: int, number: int) -> None:
    with suppress(OSError):
        os.write(lifeline, b"%d\n" % number)


def _kill_at_end_of(lifeline: int, child: int) -> None:
    with suppress(OSError):
        os.read(lifeline, 1)
    with suppress(OSError):
        os.kill(child, signal.SIGKILL)


def _kill_orphans() -> None:
    """Each round makes orphans of the next generation."""
    while killed := [pid for pid in _children() if _kill(pid)]:
        for pid in killed:
            os.waitpid(pid, 0)


def _kill(pid: int) -> bool:
    with suppress(OSError):  # it may run as another user
        os.kill(pid, signal.SIGKILL)
        return True
    return False


def _children() -> Iterator[int]:
    for name in filter(str.isdecimal, os.listdir("/proc") if os.path.exists("/proc/self/stat") else ()):
        with suppress(OSError, IndexError), open(f"/proc/{name}/stat", "rb") as stat:
            if int(stat.read().rpartition(b")")[2].split()[1]) == os.getpid():
                yield int(name)
