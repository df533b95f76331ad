"""Fakes for unit tests, and a real node for integration tests."""

from ._fakes import AsyncFakeSelaras, FakeMessage, FakeSelaras, Sent
from ._inline import inline_tasks
from ._local_node import LocalNode

__all__ = ["AsyncFakeSelaras", "FakeMessage", "FakeSelaras", "LocalNode", "Sent", "inline_tasks"]
