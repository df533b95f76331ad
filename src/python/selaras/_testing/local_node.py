"""A real node for integration tests, started with `selaras dev`."""

from __future__ import annotations

import json
import os
import subprocess
import tempfile
from collections.abc import Mapping

from .._client import Selaras
from .._errors import SelarasError

_STOP_SECONDS = 30


class LocalNode:
    """A node with its own Redis, on a free port. It exits with this process, even if the process is killed."""

    address: str
    """The base URL of the API."""
    console: str
    """The URL of the web console."""
    log: str
    """The path of the node's log, which is deleted with the node."""

    def __init__(
        self,
        settings: Mapping[str, str | int | bool] | None = None,
        *,
        command: str | os.PathLike[str] | None = None,
    ) -> None:
        """Starts the node and waits until it is ready, for up to three minutes.

        `command` is a release's bin/selaras. The default is SELARAS_COMMAND, or else `selaras` on the PATH.
        """
        program = os.fspath(command or os.environ.get("SELARAS_COMMAND") or "selaras")
        options = [f"--set={name}={_text(value)}" for name, value in (settings or {}).items()]
        with tempfile.TemporaryFile() as errors:
            self._process = _spawn([program, "dev", "--port=0", "--json", *options], errors.fileno())
            try:
                self._await_ready()
            except ValueError:
                errors.seek(0)
                report = errors.read().decode(errors="replace").strip()
                raise SelarasError(f"{program} dev failed: {report}") from None

    def _await_ready(self) -> None:
        assert self._process.stdout is not None
        try:
            with self._process.stdout as output:
                ready = json.loads(output.readline())
            self.address, self.console, self.log = ready["address"], ready["console"], ready["log"]
        except BaseException:
            self.close()
            raise

    def connect(self) -> Selaras:
        """Returns a new client for this node."""
        return Selaras(self.address)

    def close(self) -> None:
        """Stops the node and deletes its data."""
        self._process.terminate()
        try:
            self._process.wait(_STOP_SECONDS)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()

    def __enter__(self) -> LocalNode:
        return self

    def __exit__(self, *_: object) -> None:
        self.close()


def _text(value: str | int | bool) -> str:
    return value if isinstance(value, str) else json.dumps(value)


def _spawn(command: list[str], stderr: int) -> subprocess.Popen[bytes]:
    try:
        return subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=stderr,
            env={"SELARAS_RECORD": "no", **os.environ},  # recording a class archive would slow the tests down
            start_new_session=True,  # after Ctrl-C, clients still need the node to shut down
        )
    except OSError as error:
        raise SelarasError(
            f"cannot run {command[0]}: {error.strerror}; set SELARAS_COMMAND to the release's bin/selaras"
        ) from error
