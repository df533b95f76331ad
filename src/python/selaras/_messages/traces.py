"""Carries W3C Trace Context from a sender to the handler, in a program that has the API of OpenTelemetry."""

from __future__ import annotations

import importlib
import re
from contextlib import suppress
from functools import cache
from typing import Any

from .._values import given

_STATE_MAX_CHARS = 512
"""The longest tracestate that a node accepts."""
_PARENT = re.compile(r"(?!ff)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}")
_STATE_ENTRY = re.compile(r"[ \t]*[a-z0-9][a-z0-9_*/@-]*=[ -<>-~]*\t*")


@cache
def _api() -> tuple[Any, Any] | None:
    """Returns the module of the context, and the propagator."""
    try:
        propagation = importlib.import_module("opentelemetry.trace.propagation.tracecontext")
        return importlib.import_module("opentelemetry.context"), propagation.TraceContextTextMapPropagator()
    except Exception:  # not installed, or broken
        return None


def given_or_current(traceparent: str | None, tracestate: str | None) -> dict[str, str]:
    """Drops whatever a node would refuse, because tracing must never make a send fail."""
    trace = given(traceparent=traceparent, tracestate=tracestate)
    if not trace and (api := _api()):
        with suppress(Exception):
            api[1].inject(trace)
    parent = str(trace.get("traceparent"))
    if not _PARENT.fullmatch(parent):
        return {}
    return given(traceparent=parent, tracestate=_valid_state(str(trace.get("tracestate", ""))) or None)


def _valid_state(state: str) -> str:
    valid = ",".join(filter(_STATE_ENTRY.fullmatch, state.split(",")))
    return valid if len(valid) <= _STATE_MAX_CHARS else valid[: _STATE_MAX_CHARS + 1].rpartition(",")[0]


def continue_trace(traceparent: str | None, tracestate: str | None) -> None:
    """Makes the trace the current one. Each handler has a context of its own, with which that ends."""
    if traceparent and (api := _api()):
        with suppress(Exception):
            api[0].attach(api[1].extract(given(traceparent=traceparent, tracestate=tracestate)))
