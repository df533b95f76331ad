"""Drives the package for Python, with threads or, given the argument asyncio, with tasks. See README.md."""

import asyncio
import inspect
import json
import os
import sys
import threading
import time
from concurrent.futures import Future, ThreadPoolExecutor
from contextlib import asynccontextmanager

import selaras

WITH_TASKS = sys.argv[1:] == ["asyncio"]
client = (selaras.AsyncSelaras if WITH_TASKS else selaras.Selaras)(
    name="driver", timeout=int(os.environ["DRIVER_TIMEOUT_MS"]) / 1000
)
pools = {}
finished = threading.Event()
output = threading.Lock()


def say(**members):
    with output:
        print(json.dumps(members), flush=True)


def options_of(members):
    """Turns delay_ms=1500 into delay=1.5, and a fence into a Fence."""
    options = {name.removesuffix("_ms"): it / 1000 if name.endswith("_ms") else it for name, it in members.items()}
    return options | ({"fence": selaras.Fence(**options["fence"])} if "fence" in options else {})


# The commands are written once, as coroutines. With threads they never suspend, and complete() runs them.
async def result_of(call):
    return await call if inspect.isawaitable(call) else call


@asynccontextmanager
async def entered(block):
    if WITH_TASKS:
        async with block as it:
            yield it
    else:
        with block as it:
            yield it


async def list_of(items):
    return [it async for it in items] if WITH_TASKS else list(items)


def complete(coroutine):
    try:
        coroutine.send(None)
    except StopIteration as end:
        return end.value


async def do_work(work, leased, **facts):
    leased.on_lost(lambda: say(event="lost"))
    say(event="began", **facts)
    if "block_ms" in work:
        time.sleep(work["block_ms"] / 1000)
        say(event="unblocked", held=leased.held)
    while work.get("wait") and not finished.is_set():
        if WITH_TASKS:
            await asyncio.sleep(0.02)  # a loss or a cancellation cancels the task
        else:
            leased.check()
            time.sleep(0.02)
    if "fail" in work:
        raise RuntimeError(work["fail"])
    if "reject" in work:
        raise selaras.Reject(work["reject"])


async def lock(resource, work, **options):
    async with entered(client.lock(resource, **options)) as held:
        await do_work(work, held, token=held.token)


def work_of(message):
    return message.body.get("work", {}) if isinstance(message.body, dict) else {}


def worker(queue, forward_to=None, reply=None, pool=None, **options):
    async def handle(message):
        if forward_to:
            await result_of(client.send(forward_to, message.body, properties=message.properties))
        if reply:
            await result_of(client.reply(message, reply))
        work = work_of(message)
        for progress in work.get("progress", []):
            message.progress(progress)
        if message.last_checkpoint is not None:
            return message.last_checkpoint
        if "checkpoint" in work:
            await result_of((message.checkpoint_async if WITH_TASKS else message.checkpoint)(work["checkpoint"]))
        if "parts" in work:
            async with entered(client.join_of(message)) as join:
                await add_parts(join, work["parts"])
        facts = {"queue": queue, "deliveries": message.deliveries, "key": message.key, "priority": message.priority}
        await do_work(work, message, message=message.body, join=message.join and vars(message.join), **facts)
        if "results" in work:
            return await list_of(client.results(message))
        return {"no JSON"} if "no_json" in work else "x" * work["length"] if "length" in work else work.get("result")

    owner = pools.setdefault(pool, client.pool(concurrency=pool)) if pool else client
    owner.worker(queue, handle if WITH_TASKS else lambda message: complete(handle(message)), **options)


def batch_worker(queue, **options):
    def handle(messages):
        say(event="list", size=len(messages))
        for message in messages:
            if reason := work_of(message).get("reject"):
                message.fail(selaras.Reject(reason))
        return [work_of(message).get("result") for message in messages]

    client.batch_worker(queue, handle, **options)


def failure_of(failure):
    is_unknown = getattr(failure, "may_have_been_applied", False)
    return {"error": type(failure).__name__, "text": str(failure), "may_have_been_applied": is_unknown}


async def send_each(to, messages):
    async def send(entry):
        try:
            return await result_of(client.send(to, entry["message"], **options_of(entry.get("options", {}))))
        except selaras.SelarasError as failure:
            return failure_of(failure)

    def send_with_others(entry):
        start.wait()
        return complete(send(entry))

    if WITH_TASKS:
        return await asyncio.gather(*map(send, messages))
    start = threading.Barrier(len(messages))
    with ThreadPoolExecutor(len(messages)) as threads:
        return list(threads.map(send_with_others, messages))


def outgoing(messages):
    return [selaras.Outgoing(it["message"], **options_of(it.get("options", {}))) for it in messages]


def handle_of(job):
    return {"queue": job.queue, "job_id": job.id, "duplicate": job.duplicate}


async def submit(to, message, options=()):
    return handle_of(await result_of(client.submit(to, message, **options_of(dict(options)))))


async def submit_all(to, messages):
    return [handle_of(job) for job in await result_of(client.submit_all(to, outgoing(messages)))]


async def status(queue, job_id):
    return vars(await result_of(client.job(queue, job_id).status()))


async def rerun(queue, job_id):
    return handle_of(await result_of(client.job(queue, job_id).rerun()))


async def latest(queue, job_id):
    return handle_of(await result_of(client.job(queue, job_id).latest()))


async def jobs(**where):
    return [job.id for job in await list_of(client.jobs(**where))]


async def rerun_all(**where):
    return (await result_of(client.rerun_all(**where))).rerun


async def last_job(name):
    return vars((await result_of(client.schedule_status(name))).last_job)


async def add_parts(join, parts):
    for part in parts:
        if "message" in part:
            await result_of(join.submit(part["to"], part["message"], **options_of(part.get("options", {}))))
        else:
            await result_of(join.add(client.job(part["queue"], part["job_id"])))


async def join(options, parts, fail=None):
    async with entered(client.join(**options_of(options))) as made:
        await add_parts(made, parts)
        if fail:
            raise RuntimeError(fail)
    return handle_of(made.last_step)


async def after(jobs, options):
    handles = [client.job(it["queue"], it["job_id"]) for it in jobs]
    return handle_of(await result_of(client.after(handles, **options_of(options))))


async def parts(queue, job_id, state):
    found = await list_of(client.parts(client.job(queue, job_id), state=state))
    return [{"job_id": it.id, "state": it.state, "error": it.error} for it in found]


async def get(key, **fence):
    return vars(await result_of(client.cache.entry(key, **fence)))


def run(grace):
    threading.Timer(0.2, lambda: say(event="running")).start()
    return client.run(grace)


COMMANDS = {
    "lock": lock,
    "send": lambda to, message, options=(), **fence: client.send(to, message, **options_of(dict(options)), **fence),
    "publish": lambda to, message: client.publish(to, message),
    "send_all": lambda to, messages: client.send_all(to, outgoing(messages)),
    "send_each": send_each,
    "submit": submit,
    "submit_all": submit_all,
    "status": status,
    "result": lambda queue, job_id, **options: client.job(queue, job_id).result(**options),
    "cancel": lambda queue, job_id: client.job(queue, job_id).cancel(),
    "rerun": rerun,
    "latest": latest,
    "jobs": jobs,
    "rerun_all": rerun_all,
    "last_job": last_job,
    "join": join,
    "after": after,
    "parts": parts,
    "close": client.close,
    "get": get,
    "set": client.cache.set,
    "compare_and_set": client.cache.compare_and_set,
    "delete": client.cache.delete,
    "declare_queue": lambda name, definition: client.declare_queue(name, **definition),
    "update_queue": lambda name, definition: client.update_queue(name, **definition),
    "declare_schedule": lambda name, definition: client.declare_schedule(name, **definition),
    "subscribe": client.subscribe,
    "worker": worker,
    "batch_worker": batch_worker,
    "run": run,
    "finish": finished.set,
}


async def execute(command):
    number, action = command.pop("id"), COMMANDS[command.pop("do")]
    try:
        say(id=number, result=await result_of(action(**options_of(command))))
    except Exception as failure:
        say(id=number, **failure_of(failure))


def read(start, last):
    """Starts each command. The main thread, which alone gets signals, runs the last one."""
    for line in open(0, encoding="utf-8", closefd=False):  # noqa: SIM115
        command = json.loads(line)
        if command["do"] == "run":
            last.set_result(command)
        else:
            start(execute(command))
    os._exit(0)


def with_threads():
    def start(coroutine):
        threading.Thread(target=complete, args=(coroutine,), daemon=True).start()

    last = Future()
    threading.Thread(target=read, args=(start, last), daemon=True).start()
    complete(execute(last.result()))


async def with_tasks():
    loop, last, started = asyncio.get_running_loop(), Future(), []

    def start(coroutine):
        started.append(asyncio.run_coroutine_threadsafe(coroutine, loop))

    threading.Thread(target=read, args=(start, last), daemon=True).start()
    await execute(await asyncio.wrap_future(last))


if WITH_TASKS:
    asyncio.run(with_tasks())
else:
    with_threads()
