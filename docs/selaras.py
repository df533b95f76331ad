"""A client of Selaras for Python 3.8 or newer, without libraries: a lock that detects its loss, and a queue worker.

New programs should install the package that docs/programming/python.md describes. This file has the same name, so use
only one of them.
To use the file, copy it beside your program. SELARAS_NODES has the nodes, and SELARAS_TOKEN the token.

```python
# example.py
from selaras import Lock, call, work

with Lock("invoice-7") as lock:                # lock.held() tells whether it still is
    fence = {"resource_id": "invoice-7", "fencing_token": lock.token}
    call("POST", "/cache", {"key": "invoice-7", "value": "paid", "fence": fence})
    print(len(call("GET", "/lock/invoice-7")["holders"]), "holder,", call("GET", "/cache/invoice-7")["value"])
call("DELETE", "/cache/invoice-7")
call("POST", "/queue/produce/greetings", {"message": "Dear Ann"})
work("greetings", lambda message, held: print("sent:", message), rounds=range(1))
```

```sh
python3 example.py
# 1 holder, paid
# sent: Dear Ann
```
"""
import http.client, itertools, json, os, socket, threading, time, urllib.error, urllib.parse, urllib.request, uuid

NODES = os.environ.get("SELARAS_NODES", "http://localhost:8001,http://localhost:8002,http://localhost:8003").split(",")
NODES = [node.strip() if "://" in node else "http://" + node.strip() for node in NODES]  # as the command line reads them
HEADERS = {"Content-Type": "application/json"}
if "SELARAS_TOKEN" in os.environ:
    HEADERS["Authorization"] = "Bearer " + os.environ["SELARAS_TOKEN"]


class Refused(Exception):
    """The service refused the call. A retry would get the same response."""


IDLE = []  # the name and the latest number of each series of request ids that has no open call


def call(method, path, body=None, wait=0, patience=15):
    """Makes a call with the next id of a series, so that the cluster can forget the response before it."""
    try:
        name, number = IDLE.pop()
    except IndexError:
        name, number = uuid.uuid4().hex, 0
    try:  # the process id keeps a forked process out of the series of its parent
        return send(method, path, body, f"series~{name}-{os.getpid()}~{number + 1}", wait, patience)
    finally:
        IDLE.append((name, number + 1))


def send(method, path, body, request_id, wait, patience):
    """Calls one node after the other until one responds. All attempts have one request_id, so they take effect once."""
    if body is None or method in ("GET", "DELETE"):
        path, data = f"{path}{'&' if '?' in path else '?'}request_id={request_id}", None
    else:
        data = json.dumps({**body, "request_id": request_id}).encode()
    end, why = time.monotonic() + wait + patience, "no node answered"
    for node in itertools.cycle(NODES):
        try:
            request = urllib.request.Request(node + path, data, HEADERS, method=method)
            with urllib.request.urlopen(request, timeout=wait + min(6, patience / 2)) as answer:
                return json.load(answer)
        except urllib.error.HTTPError as response:
            problem = problem_in(response)
            if problem and response.code not in (408, 503):
                raise Refused(problem) from None
            if problem:
                why = f"{problem['title']}: {problem.get('detail')}"
        except http.client.InvalidURL:
            raise
        except (OSError, http.client.HTTPException):
            pass  # no response, or only a part of it: the next node knows the outcome
        if time.monotonic() > end:
            raise TimeoutError(f"{why} ({method} {path})")
        time.sleep(0.1)


def problem_in(response):
    """Returns the problem that a node reports, or None if the response is cut off or comes from a proxy."""
    try:
        problem = json.load(response)
        return problem if "title" in problem else None
    except (OSError, http.client.HTTPException, TypeError, ValueError):
        return None


class Lease:
    """Renews a lease after each third of it. held() returns False before another holder can get it."""

    def __init__(self, seconds, extend):
        self.seconds, self.extend, self.end, self.closed = seconds, extend, 0, threading.Event()
        self.renew()
        threading.Thread(target=self.run, daemon=True).start()

    def renew(self):
        sent = time.monotonic()  # a lease counts from the sending of the request
        self.extend()
        self.end = sent + self.seconds

    def run(self):
        while self.held() and not self.closed.wait(self.seconds / 3):
            try:
                self.renew()
            except Refused as refusal:
                if refusal.args[0]["status"] in (404, 409):
                    self.end = 0
            except TimeoutError:
                pass  # the lease is valid until its end

    def held(self):
        return time.monotonic() < self.end


class Lock:
    """with Lock("invoice-7") as lock: ...; pass lock.token to what the lock guards, and ask lock.held() before it."""

    def __init__(self, resource, wait=10, lease=15):
        holder = f"{socket.gethostname()}-{os.getpid()}-{uuid.uuid4()}"  # nobody else may have the same
        terms = {"resource_id": resource, "holder_id": holder, "wait_ms": int(wait * 1000), "ttl_ms": int(lease * 1000)}
        granted = call("POST", "/lock", terms, wait)
        self.id, self.token = granted["lock_id"], granted["fencing_token"]
        renewal = {"lock_id": self.id, "ttl_ms": terms["ttl_ms"]}
        self.lease = Lease(lease, lambda: call("POST", "/lock/renew", renewal, patience=lease / 3))
        self.held = self.lease.held

    def __enter__(self):
        return self

    def __exit__(self, *failure):
        self.lease.closed.set()
        try:
            call("POST", "/unlock", {"lock_id": self.id})
        except (Refused, TimeoutError):
            pass  # it has ended, or ends with its lease


def work(queue, handle, lease=30, rounds=itertools.count()):
    """Calls handle(message, held) for each message. A failed message is redelivered, and duplicates are possible."""
    queue = urllib.parse.quote(queue, safe="%")
    for _ in rounds:
        try:
            got = call("GET", f"/queue/consume/{queue}?wait_ms=20000&visibility_ms={int(lease * 1000)}", wait=20)
            if "receipt" in got:
                work_on(got, queue, handle, lease)
        except TimeoutError as outage:
            print("will try again:", outage)
        except Refused as refusal:  # with a 409, the message has gone to another consumer
            if refusal.args[0]["status"] not in (409, 429, 500):
                raise
            time.sleep(1)


def work_on(got, queue, handle, lease):
    receipt = {"receipt": got["receipt"]}
    longer = {**receipt, "visibility_ms": int(lease * 1000)}
    kept = Lease(lease, lambda: call("POST", f"/queue/extend/{queue}", longer, patience=lease / 3))
    try:
        handle(got["message"], kept.held)
        verdict, body = "ack", receipt
    except Exception as failure:  # the retry policy of the queue says when the message comes again
        print("will be redelivered:", failure)
        verdict, body = "nack", {**receipt, "error": repr(failure)[:1000]}
    finally:
        kept.closed.set()
    call("POST", f"/queue/{verdict}/{queue}", body)
