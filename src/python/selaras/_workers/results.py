"""Gives each job the result that its handler returned for it.

Another delivery would return the same, so a result that cannot be assigned or stored rejects its job.
"""

from __future__ import annotations

from collections.abc import Mapping

from .._messages.messages import Message
from .._values import to_json
from .failures import Reject

_MISSING = "a batch handler must return one result for each message, or None"
_AMBIGUOUS = "the batch handler changed its list, so its results have no clear order; return a dict keyed by message"


def keep_result(message: Message, result: object) -> None:
    if message.job_id is None or result is None:
        return
    try:
        message._result = to_json(result)
    except Exception as failure:
        message.fail(Reject(f"the result is no JSON: {failure}"))


def keep_results(messages: list[Message], results: object, is_reordered: bool) -> None:
    if results is None:
        return
    problem = _MISSING
    if isinstance(results, list | tuple) and len(results) == len(messages):
        if is_reordered and any(it is not results[0] for it in results):
            problem = _AMBIGUOUS
        else:
            results = dict(zip(messages, results, strict=True))
    for message in messages:
        if isinstance(results, Mapping) and message in results:
            keep_result(message, results[message])
        elif message.job_id is not None:
            message.fail(Reject(problem))
