"""Fakes for unit tests, and a real node for integration tests."""

from ._testing.fakes import AsyncFakeSelaras, FakeMessage, FakeSelaras, Sent
from ._testing.inline import inline_tasks
from ._testing.local_node import LocalNode

__all__ = ["AsyncFakeSelaras", "FakeMessage", "FakeSelaras", "LocalNode", "Sent", "inline_tasks"]
