"""The options that the worker command and Django's management command share."""

from __future__ import annotations

import os
from argparse import ArgumentParser, ArgumentTypeError, Namespace
from fnmatch import fnmatchcase
from functools import partial

from .._tasks.kinds import Kind
from .._workers.pool import QUEUES_MAX
from .application import UsageError


def add_options(parser: ArgumentParser) -> None:
    add, positive = parser.add_argument, partial(_whole_number, 1)
    add("--concurrency", type=positive, default=4, metavar="N", help="how many jobs run at once (default: 4)")
    add("--processes", action="store_true", help="run jobs in child processes, which are killed at a time limit")
    add("--max-jobs-per-process", type=positive, metavar="N", help="replace a process after this many jobs")
    add("--max-memory-per-process", type=positive, metavar="MIB", help="replace a process that is larger after a job")
    add("--queues", default="*", metavar="PATTERNS", help="serve only these queues, such as 'shop.mail.*,reports'")
    add("--exclude", default="", metavar="PATTERNS", help="do not serve these queues")
    add("--no-declare", action="store_true", help="leave queue settings and schedules as they are")
    add(
        "--grace",
        type=partial(_whole_number, 0),
        default=25,
        metavar="SECONDS",
        help="how long running jobs may take to finish at shutdown (default: 25)",
    )


def check_options(options: Namespace) -> None:
    if (options.max_jobs_per_process or options.max_memory_per_process) and not options.processes:
        raise UsageError("--max-jobs-per-process and --max-memory-per-process need --processes")
    if options.processes and os.name != "posix":
        raise UsageError("--processes is not available on Windows")


def select(kinds: dict[str, Kind], options: Namespace) -> list[Kind]:
    names = _matching(kinds, options.queues) - _matching(kinds, options.exclude)
    if not names:
        raise UsageError("no queues are left to serve")
    if len(names) > QUEUES_MAX:
        raise UsageError(f"a worker is limited to {QUEUES_MAX} queues; divide these {len(names)} with --queues")
    return [kinds[name] for name in sorted(names)]


def _matching(kinds: dict[str, Kind], patterns: str) -> set[str]:
    names: set[str] = set()
    for pattern in filter(None, map(str.strip, patterns.split(","))):
        if not (matches := [name for name in kinds if fnmatchcase(name, pattern)]):
            raise UsageError(f"{pattern!r} matches none of the queues: {', '.join(sorted(kinds))}")
        names.update(matches)
    return names


def _whole_number(least: int, text: str) -> int:
    if not text.isdecimal() or int(text) < least:
        raise ArgumentTypeError(f"must be a whole number of at least {least}, not {text!r}")
    return int(text)
