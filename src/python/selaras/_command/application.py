"""What a worker serves, and how each of its processes loads that."""

from __future__ import annotations

import contextvars
import importlib
import logging
import pkgutil
from collections.abc import Callable
from dataclasses import dataclass, replace
from typing import NamedTuple, cast

from .._client import Selaras
from .._messages.interceptors import Interceptor
from .._tasks.kinds import Kind
from .._tasks.tasks import registered

LOG_FORMAT = "%(asctime)s %(levelname)s [%(process)d] %(name)s: %(message)s"


class UsageError(Exception):
    """The command cannot start as it was given."""


@dataclass(frozen=True)
class Application:
    client: Selaras
    kinds: dict[str, Kind]
    """By the names with which --queues selects them."""
    interceptors: tuple[Interceptor, ...] = ()
    """Those of a framework, which run outside the client's."""


class Loader(NamedTuple):
    """Names a function that returns the application, so that a child process can call it too."""

    function: str
    arguments: tuple[str, ...]

    @staticmethod
    def of(function: Callable[..., Application], *arguments: str) -> Loader:
        return Loader(f"{function.__module__}:{function.__name__}", arguments)

    def load(self) -> Application:
        application: Application = pkgutil.resolve_name(self.function)(*self.arguments)
        variables = dict(contextvars.copy_context())
        kinds = {name: replace(kind, variables=variables) for name, kind in application.kinds.items()}
        return replace(application, kinds=kinds)


def load_modules(*modules: str) -> Application:
    for module in modules:
        _import(module)
    logging.basicConfig(level=logging.INFO, format=LOG_FORMAT)  # unless a module has configured logging
    examples = {client: queue for client, queue in registered}
    if not examples:
        raise UsageError(f"no tasks are defined in {', '.join(modules)}")
    if len(examples) > 1:
        raise UsageError(f"a worker's tasks must share one client, but {' and '.join(examples.values())} do not")
    return Application(cast(Selaras, next(iter(examples))), {task.queue: task._kind for task in registered.values()})


def _import(module: str) -> None:
    mistake = UsageError(f"cannot find the module {module!r}; name it as in an import, such as shop.tasks")
    if not all(module.split(".")):
        raise mistake
    try:
        importlib.import_module(module)
    except ModuleNotFoundError as missing:
        if f"{module}.".startswith(f"{missing.name}."):
            raise mistake from None
        raise
