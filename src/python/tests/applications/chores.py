"""The tasks of test_command.py."""

import asyncio
import decimal
import enum
import multiprocessing
import os
import re
import subprocess
import sys
import time

from tenants import Tenants, tenant

from selaras import ProblemError, Reject, Selaras, current_message

if os.path.exists("broken") and "selaras._command.child" in sys.modules:
    raise ImportError("a broken deployment")

selaras = Selaras(interceptors=[Tenants()], timeout=60)
kept = []
decimal.getcontext().rounding = decimal.ROUND_HALF_UP


@selaras.task(max_deliveries=3, retry_delay=0.5, cron="0 3 * * *", unique_until="started")
def echo(value=None):
    return {"value": value, "tenant": tenant.get(), "pid": os.getpid()}


@selaras.task
async def echo_async(value=None):
    await asyncio.sleep(0)
    return echo(value)


@selaras.task
async def exit_async(is_own):
    asyncio.get_running_loop().call_soon(sys.exit, 4)  # as a leftover of an earlier job might
    await asyncio.sleep(0)
    return sys.exit(5) if is_own else "finished"


@selaras.task
def fail(how):
    if how == "crash":
        if os.fork() == 0:  # which keeps the channel open
            time.sleep(300)
        os._exit(3)
    if how == "result":
        return object()
    raise {"reject": Reject("no"), "exit": SystemExit(1)}.get(how, ValueError(lambda: "cannot be pickled"))


@selaras.task
def resume():
    message = current_message()
    for done in range(10_000):
        message.progress(done)
    try:
        message.checkpoint(message.last_checkpoint + 1)
    except ProblemError as refusal:
        return refusal.status
    return message.last_checkpoint


@selaras.task
def wait():
    current_message().progress(os.getpid())
    while not os.path.exists("go"):
        current_message().check()
        time.sleep(0.02)
    return "finished"


@selaras.task
async def wait_async():
    current_message().progress(os.getpid())
    await asyncio.Event().wait()


@selaras.task
def hog():
    current_message().progress([os.getpid(), *start_programs()])
    overrun()


@selaras.task
def start_programs():
    """The last is a daemon, which has left its parent, its session and its environment."""
    sleeps = [subprocess.Popen(["sleep", "300"], start_new_session=it).pid for it in (False, True)]
    daemon = subprocess.check_output("sleep 300 >&- & echo $!", shell=True, start_new_session=True, env={})
    return [*sleeps, int(daemon)] if sys.platform == "linux" else sleeps[:1]


@selaras.task
def price():
    rounded = str(decimal.Decimal("2.665").quantize(decimal.Decimal("0.01")))
    decimal.getcontext().rounding = decimal.ROUND_DOWN
    return rounded


@selaras.task(time_limit=0.2)
def overrun():
    re.match(r"(a+)+$", "a" * 50 + "!")  # never releases the GIL


@selaras.task
def grow(mib):
    kept.append(b"x" * (mib << 20))
    return echo()


@selaras.task
def fan_out():
    with multiprocessing.Pool(1) as pool:
        return pool.map(abs, [-1, -2])


class Queues(str, enum.Enum):
    FLAGS = "chores.flags"


@selaras.task(queue=Queues.FLAGS)
def flags():
    return [sys.flags.optimize, sys.flags.utf8_mode]
