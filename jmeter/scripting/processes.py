"""Drains a backlog with the worker command of `selaras` or `celery`, using child processes and keeping the results.

For each line "PROCESSES JOBS" it prints the jobs per second. The worker imports this file for its task.
"""

import os
import subprocess
import sys
import time
from pathlib import Path

SYSTEM, ADDRESS = os.environ["SYSTEM"], os.environ["ADDRESS"]
BODY = {"text": "x" * 1000}


def stamp(body: object) -> float:
    return time.time()


if SYSTEM == "selaras":
    from selaras import Selaras

    client = Selaras(ADDRESS)
    task = client.task(stamp)
    COMMAND = "selaras worker processes --processes"

    def fill(count: int) -> list:
        return [job.result for job in client.submit_all(task.queue, [task.body(BODY)] * count)]
else:
    from celery import Celery

    app = Celery(broker=f"redis://127.0.0.1:{ADDRESS}", backend=f"redis://127.0.0.1:{ADDRESS}")
    app.conf.task_acks_late = True
    task = app.task(name="stamp")(stamp)
    COMMAND = "celery -A processes worker --pool prefork --without-gossip --without-mingle --without-heartbeat"

    def fill(count: int) -> list:
        ids = [task.delay(BODY).id for _ in range(count)]  # a result that is kept would stay subscribed
        return [lambda timeout, id=id: app.AsyncResult(id).get(timeout) for id in ids]


def drain(processes: int, count: int) -> float:
    """The first third does not count, since the processes are still starting."""
    results, first = fill(count), count // 3
    command = [sys.executable, "-m", *COMMAND.split(), f"--concurrency={processes}"]
    with subprocess.Popen(command, cwd=Path(__file__).parent, stdout=subprocess.DEVNULL) as worker:
        try:
            return (count - 1 - first) / (results[-1](timeout=100) - results[first](timeout=10))
        finally:
            worker.terminate()


if __name__ == "__main__":
    for line in sys.stdin:
        print(round(drain(*map(int, line.split()))), flush=True)
