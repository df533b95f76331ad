"""Runs the cases that the clients of all languages share."""

import json
from pathlib import Path

import pytest

from selaras._transport.budget import RepeatBudget
from selaras._transport.routing import Candidate, Health, Situation, Step, meaning_of, next_step

CASES = json.loads((Path(__file__).parents[2] / "tests/testkit/main/resources/routing-cases.json").read_text())


def each(section):
    return pytest.mark.parametrize("case", CASES[section], ids=lambda it: it.get("name", it.get("problem")))


@each("responses")
def test_response(case):
    assert meaning_of(case["status"], case["problem"].replace("-", " ")) == case["means"]


@each("health")
def test_health(case):
    health = Health()
    for it in case["events"]:
        moment = it["at_ms"] / 1000
        if it["event"] in ("failed", "limited"):
            health = health.rested(moment, it.get("random", 0), it["event"] == "failed")
        elif it["event"] == "answered":
            health = health.answered()
        assert (round(1000 * health.rest_left(moment)), health.is_failing) == (it["rest_ms"], it["failing"]), it


@each("budget")
def test_budget(case):
    budget = RepeatBudget()
    for it in case["events"]:
        moment = it["at_ms"] / 1000
        for _ in range(it.get("times", 1)):
            if it["event"] == "spend":
                budget.spend(moment)
            elif it["event"] != "none":
                budget.helped(moment, it["event"] == "helped_quickly")
        assert budget.level(moment) == it["level"], it


@each("steps")
def test_step(case):
    given = CASES["defaults"] | case["given"]
    nodes = [
        Candidate(it.get("rest_ms", 0) / 1000, *(it.get(flag, False) for flag in ("failing", "tried", "open")))
        for it in given["nodes"]
    ]
    facts = [given["node"], given["busy"], given["budget"], given["elapsed_ms"] / 1000, given["left_ms"] / 1000]
    assert next_step(Situation(given["event"], given["policy"], nodes, *facts)) == Step(**case["then"])
