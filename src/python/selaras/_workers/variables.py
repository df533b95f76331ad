"""The context variables with which each job starts."""

from __future__ import annotations

import decimal
from collections.abc import Mapping
from contextvars import ContextVar, copy_context
from typing import Any

Variables = Mapping[ContextVar[Any], Any]


def decimal_context() -> Variables:
    """Returns the caller's precision and rounding. Its other variables may belong to one request."""
    return {variable: it.copy() for variable, it in copy_context().items() if isinstance(it, decimal.Context)}


def inherit(variables: Variables) -> None:
    """A decimal context is changed in place, so each job gets a copy."""
    for variable, it in variables.items():
        variable.set(it.copy() if isinstance(it, decimal.Context) else it)
