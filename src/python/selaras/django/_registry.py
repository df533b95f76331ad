"""Finds tasks by their paths. It never imports a module that a message names."""

from __future__ import annotations

import hashlib
import importlib
import sys
from collections.abc import Iterable

from django.conf import settings
from django.tasks import Task
from django.utils.module_loading import autodiscover_modules

_tasks: dict[str, Task] = {}


def register(task: Task) -> None:
    _tasks.setdefault(task.module_path, task)  # later ones are copies from using()


def queue_names(alias: str) -> set[str]:
    return {task.queue_name for task in _tasks.values() if task.backend == alias}


def discover(modules: Iterable[str]) -> None:
    autodiscover_modules("tasks")
    for module in filter(None, (getattr(settings, "ROOT_URLCONF", None), *modules)):
        importlib.import_module(module)


def find(path: str) -> Task | None:
    """A task that was defined for another backend has not registered, but can arrive through using()."""
    module, _, name = path.rpartition(".")
    found = _tasks.get(path) or getattr(sys.modules.get(module), "__dict__", {}).get(name)
    return found if isinstance(found, Task) else None


def tag_of(path: str) -> str:
    """Begins the id of a job, and so identifies its task even when the message is gone."""
    return hashlib.sha256(path.encode()).hexdigest()[:8] + "-"


def find_by_tag(job_id: str) -> Task | None:
    return next((task for path, task in _tasks.copy().items() if tag_of(path) in job_id), None)
