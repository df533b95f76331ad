"""Fixtures for integration tests. pytest loads them automatically once this package is installed."""

from __future__ import annotations

from collections.abc import Iterator, Mapping

import pytest

from ._client import Selaras
from ._testing.local_node import LocalNode


@pytest.fixture(scope="session")
def selaras_settings() -> Mapping[str, str | int | bool]:
    """The settings of `selaras_node`. Override this fixture in conftest.py to change them."""
    return {}


@pytest.fixture(scope="session")
def selaras_node(selaras_settings: Mapping[str, str | int | bool]) -> Iterator[LocalNode]:
    """A real node that all tests share. SELARAS_NODES points at it while it runs."""
    with LocalNode(selaras_settings) as node, pytest.MonkeyPatch.context() as patch:
        patch.setenv("SELARAS_NODES", node.address)
        yield node


@pytest.fixture
def selaras_client(selaras_node: LocalNode) -> Iterator[Selaras]:
    """A client for `selaras_node`. It is closed after the test, along with its workers."""
    with selaras_node.connect() as client:
        yield client
