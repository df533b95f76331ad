"""Functions that can be submitted as jobs."""

from __future__ import annotations

import copy
import functools
import hashlib
import inspect
import json
import sys
from collections.abc import Callable
from pathlib import Path
from typing import TYPE_CHECKING, Any, ClassVar, Generic, ParamSpec, TypeVar, cast

from .._jobs.aio_jobs import AsyncJob
from .._jobs.jobs import Job
from .._messages.definitions import ScheduleDefinition
from .._messages.interceptors import with_context
from .._messages.messages import JobOptions, Message, Outgoing, UniqueUntil, check_unique_until, encode_properties
from .._transport.aio_calls import Calls
from .._values import Duration, given, millis, to_json
from .._workers.failures import Reject
from .kinds import Kind, KindOptions
from .submitters import AsyncClient, Client, Inline

if TYPE_CHECKING:
    from typing_extensions import Self, Unpack

P = ParamSpec("P")
R = TypeVar("R")

registered: dict[tuple[Client, str], BaseTask[..., Any]] = {}
"""All tasks of this process, by client and queue. A message never names the code that it runs."""


class TaskOptions(KindOptions, total=False):
    queue: str
    unique_until: UniqueUntil
    cron: str
    zone: str
    every: Duration


class BaseTask(Generic[P, R]):
    _inline: ClassVar[Inline | None] = None

    def __init__(self, client: Client, function: Callable[P, R], /, **options: Unpack[TaskOptions]) -> None:
        _check_function(function)
        functools.update_wrapper(self, function)
        self._client = client
        self._function = function
        self._path = _path_of(function)
        self._signature = inspect.signature(function, follow_wrapped=False)  # a decorator may supply arguments
        self._options: JobOptions = {"unique_until": options.pop("unique_until", None)}
        check_unique_until(self._options["unique_until"])
        self.queue = options.pop("queue", self._path)
        schedule = self._schedule(options.pop("cron", None), options.pop("zone", None), options.pop("every", None))
        self._kind = Kind(self.queue, self._handle, options, inspect.iscoroutinefunction(function), schedule)
        self._register()

    def _register(self) -> None:
        """A reloaded module may replace its tasks. Closures, lambdas and methods can differ despite equal names."""
        if (other := registered.get((self._client, self.queue), self))._path != self._path:
            raise ValueError(f"the queue {self.queue!r} already belongs to the task {other._path}")
        is_ambiguous = "<" in self._path or inspect.ismethod(self._function)
        if is_ambiguous and self.queue == self._path and other._function != self._function:
            raise ValueError(
                f"two tasks are named {self._path}; give each its own `queue`, or use functools.wraps in your decorator"
            )
        registered[self._client, self.queue] = self

    def __call__(self, /, *args: P.args, **kwargs: P.kwargs) -> R:
        """Calls the function directly, without a job."""
        return self._function(*args, **kwargs)

    def using(self, **options: Unpack[JobOptions]) -> Self:
        """Returns a copy that submits with these options, such as a delay."""
        other = copy.copy(self)
        other._options = self._options.copy()
        other._options.update(options)
        return other

    def body(self, /, *args: P.args, **kwargs: P.kwargs) -> dict[str, Any]:
        """Returns the message body for these arguments, for use with submit_all or a join."""
        try:
            self._signature.bind(*args, **kwargs)
        except TypeError as mismatch:
            raise TypeError(f"{self._path}: {mismatch}") from None
        return {"args": list(args), "kwargs": kwargs}

    def _options_for(self, body: dict[str, Any]) -> JobOptions:
        options = self._options.copy()
        if options.get("unique_until") and options.get("name") is None:
            options["name"] = self._digest(body)
        return options

    def _digest(self, body: dict[str, Any]) -> str:
        """Is the same whether an argument is passed by position, by name, or left at its default."""
        passed = self._signature.bind(*body["args"], **body["kwargs"]).arguments
        values = {name: it for name, it in passed.items() if it != self._signature.parameters[name].default}
        return _unique_name(values, self._properties())

    def _properties(self) -> dict[str, Any]:
        """Includes the caller's context, because the same arguments mean different work for another tenant."""
        message = Outgoing(None, properties=self._options.get("properties"))
        return encode_properties(with_context(self._client._sender.interceptors, self.queue, message).properties) or {}

    def _schedule(self, cron: str | None, zone: str | None, every: Duration | None) -> ScheduleDefinition | None:
        timing = given(cron=cron, zone=zone, every_ms=millis("every", every))
        if not timing:
            return None
        if set(timing) not in ({"cron"}, {"cron", "zone"}, {"every_ms"}):
            raise TypeError("a scheduled task needs either `cron` with an optional `zone`, or `every`")
        try:
            self._signature.bind()
        except TypeError:
            raise TypeError(f"{self._path} is scheduled, so it cannot have required arguments") from None
        if self._options["unique_until"]:
            timing["unique_name"] = _unique_name({}, {})
        return cast(ScheduleDefinition, dict(timing, queue=self.queue, message={}, job=True, skip_while_open=True))

    def _handle(self, message: Message) -> R:
        args, kwargs = _arguments_in({} if message.body is None else message.body)
        return self._function(*args, **kwargs)

    def __repr__(self) -> str:
        return f"<{type(self).__name__} {self.queue}>"


class Task(BaseTask[P, R]):
    """A function that was decorated with Selaras.task."""

    def submit(self, /, *args: P.args, **kwargs: P.kwargs) -> Job:
        """Stores a job that calls the function with these arguments, which must be JSON values."""
        body = self.body(*args, **kwargs)
        if self._inline:
            return self._inline.submit(self._client, self._kind, body, self._options_for(body)).run()
        return self._client.submit(self.queue, body, **self._options_for(body))


class AsyncTask(BaseTask[P, R]):
    """A function that was decorated with AsyncSelaras.task."""

    def __init__(self, client: AsyncClient, function: Callable[P, R], /, **options: Unpack[TaskOptions]) -> None:
        super().__init__(client._client, function, **options)
        self._async_client = client

    async def submit(self, /, *args: P.args, **kwargs: P.kwargs) -> AsyncJob:
        """Like Task.submit."""
        body = self.body(*args, **kwargs)
        if self._inline:
            job = await self._inline.submit(self._client, self._kind, body, self._options_for(body)).run_async()
            return AsyncJob(job, Calls(job._jobs.transport))
        return await self._async_client.submit(self.queue, body, **self._options_for(body))


def _unique_name(arguments: dict[str, Any], properties: dict[str, Any]) -> str:
    identity = json.loads(to_json([arguments, properties]))
    return hashlib.sha256(json.dumps(identity, sort_keys=True).encode()).hexdigest()[:32]


def _arguments_in(body: object) -> tuple[list[Any], dict[str, Any]]:
    if isinstance(body, dict) and body.keys() <= {"args", "kwargs"}:
        args, kwargs = body.get("args", []), body.get("kwargs", {})
        if isinstance(args, list) and isinstance(kwargs, dict):
            return args, kwargs
    raise Reject('the body of a task must have the form {"args": [...], "kwargs": {...}}')


def _check_function(function: object) -> None:
    if not callable(function) or not hasattr(function, "__qualname__"):
        raise TypeError(f"a task must be a function, not {function!r}; pass its options by name")
    if inspect.isgeneratorfunction(function) or inspect.isasyncgenfunction(function):
        raise TypeError(f"a task cannot be a generator: {function.__qualname__}")


def _path_of(function: Callable[..., object]) -> str:
    """A script's tasks get the names that they have when the worker imports it."""
    module = function.__module__
    if module in ("__main__", "__mp_main__"):
        main = sys.modules[module]
        module = main.__spec__.name if main.__spec__ else Path(getattr(main, "__file__", module)).stem
    return f"{module}.{function.__qualname__}"
