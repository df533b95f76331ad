"""Lets a child process start through the script that has started its worker, such as Django's manage.py."""

from __future__ import annotations

import os
import runpy
import sys
from collections.abc import Callable
from typing import NamedTuple

from .._support.threads import log

_waiting: list[Callable[[], None]] = []


class Script(NamedTuple):
    name: str
    is_module: bool

    @staticmethod
    def of_this_process() -> Script | None:
        main = sys.modules["__main__"]
        if (spec := getattr(main, "__spec__", None)) and spec.name != "__main__":  # python -m
            return Script(spec.name, True)
        path = getattr(main, "__file__", "")
        return Script(path, False) if os.path.isfile(path) else None

    def run_until_command(self, child: Callable[[], None]) -> bool:
        """The command that the script reaches calls `child` instead of starting a worker. Returns whether it has."""
        _waiting.append(child)
        try:
            if self.is_module:
                runpy.run_module(self.name, run_name="__main__", alter_sys=True)
            else:
                runpy.run_path(self.name, run_name="__main__")
        except (Exception, SystemExit):
            if not _waiting:
                raise
            # It may have done something that only one process can, such as listening on a port.
            log.warning("%s has failed in a child process, which starts without it", self.name, exc_info=True)
        return take_child() is None


def take_child() -> Callable[[], None] | None:
    return _waiting.pop() if _waiting else None
