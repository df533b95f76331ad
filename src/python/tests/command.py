"""Runs a worker command in a real process, against the stand-in node."""

import itertools
import os
import subprocess
import sys
import time
from pathlib import Path

BOUND = 90
_TESTS = Path(__file__).parent


def is_running(pid):
    state = subprocess.run(["ps", "-o", "stat=", "-p", str(pid)], capture_output=True, text=True).stdout.strip()
    return bool(state) and not state.startswith("Z")


class Command:
    def __init__(self, node, directory):
        self._node = node
        self._numbers = itertools.count()
        self._ready = {}
        self.directory = directory
        self.process = None

    def start(self, *arguments, flags=()):
        path = os.pathsep.join(map(str, (_TESTS.parent, _TESTS / "applications")))
        environment = os.environ | {"SELARAS_NODES": self._node.address, "PYTHONPATH": path}
        with open(self.directory / "log", "w") as log:
            command = [sys.executable, *flags, "-m", *arguments]
            self.process = subprocess.Popen(command, cwd=self.directory, env=environment, stderr=log)

    def deliver(self, queue, body, **fields):
        """Returns the receipt of a new job."""
        receipt, ready = f"r{next(self._numbers)}", self._ready.setdefault(queue, [])
        job = {"message": body, "message_id": receipt, "receipt": receipt, "job_id": receipt, "deliveries": 1}
        ready.append(job | fields)
        self._node.on(f"/queue/consume/{queue}", lambda: {"messages": [ready.pop(0)] if ready else []})
        return receipt

    def outcome(self, receipt):
        """Returns the fields of the job's ack or nack."""
        return self.until(lambda: self.calls(receipt, "ack") + self.calls(receipt, "nack"))[0]

    def calls(self, receipt, verb):
        found = []
        for body in [it.body for it in self._node.requests if it.path.startswith(f"/queue/{verb}/")]:
            if receipt in (receipts := body.get("receipts", [body.get("receipt")])):
                found.append({"result": body["results"][receipts.index(receipt)]} if "results" in body else body)
        return found

    def reported(self, receipt, field):
        return self.until(lambda: [it[field] for it in self.calls(receipt, "extend") if field in it])[-1]

    def until(self, condition):
        end = time.monotonic() + BOUND
        while not (value := condition()):
            assert time.monotonic() < end
            time.sleep(0.02)
        return value

    def log(self):
        return (self.directory / "log").read_text()

    def close(self):
        if self.process:
            self.process.kill()
            self.process.wait()
            print(self.log())
