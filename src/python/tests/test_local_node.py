"""Tests how a failed start is reported. DevCommandIT runs the fixtures with a real node."""

import pytest

from selaras import SelarasError
from selaras.testing import LocalNode


def test_missing_command_says_how_to_name_it(tmp_path):
    with pytest.raises(SelarasError, match="SELARAS_COMMAND"):
        LocalNode(command=tmp_path / "missing")


def test_failed_start_reports_the_error_output(tmp_path):
    command = tmp_path / "selaras"
    command.write_text('#!/bin/sh\necho "refused $*" >&2; exit 1')
    command.chmod(0o755)
    with pytest.raises(SelarasError, match="refused dev --port=0 --json --set=a=true --set=b=x y"):
        LocalNode({"a": True, "b": "x y"}, command=command)
