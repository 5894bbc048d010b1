#!/usr/bin/env python3
"""Reproduces the bugs of this folder. The argument is the URL of an empty Conductor server, whose database psql must reach."""
import json
import subprocess
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager
from urllib.error import HTTPError
from urllib.request import Request, urlopen


def call(method, path, body=None):
    data = None if body is None else json.dumps(body).encode()
    try:
        with urlopen(Request(f"{sys.argv[1]}/api/{path}", data, {"Content-Type": "application/json"}, method=method)) as response:
            return response.status, response.read().decode()
    except HTTPError as error:
        return error.code, None


def sql(text):
    return subprocess.check_output(["psql", "-qAtc", "set client_min_messages = warning;" + text], text=True).strip()


@contextmanager
def broken_insert(table, condition):
    """Ends the session of the first matching insert. A rollback does not undo nextval, so later inserts succeed."""
    sql(f"""create sequence hits;
        create function disconnect() returns trigger language plpgsql as $$
        begin if nextval('hits') = 1 then perform pg_terminate_backend(pg_backend_pid()); end if; return new; end $$;
        create trigger disconnect before insert on {table} for each row when ({condition}) execute function disconnect()""")
    yield
    sql("drop function disconnect cascade; drop sequence hits")


def start():
    return call("POST", "workflow", dict(name="order", version=1))[1]


def pause(workflow):
    return call("PUT", f"workflow/{workflow}/pause")[0]


def resume(workflow):
    return call("PUT", f"workflow/{workflow}/resume")[0]


def terminate(workflow):
    return call("DELETE", f"workflow/{workflow}?reason=cancelled")[0]


def complete(workflow):
    return call("POST", f"tasks/{workflow}/pack/COMPLETED", {})[0]


def state(workflow):
    stored = json.loads(call("GET", f"workflow/{workflow}")[1])
    tasks = ", ".join(f"{task['referenceTaskName']} {task['status']}" for task in stored["tasks"])
    indexed = sql(f"select status from workflow_index where workflow_id = '{workflow}'")
    return f"workflow {stored['status']}, index {indexed or 'empty'}, tasks [{tasks}]"


def race(threads, *requests):
    workflow = start()
    pause(workflow)
    complete(workflow)
    with ThreadPoolExecutor(threads) as pool:
        statuses = {request: pool.submit(request, workflow) for request in requests}
    return f"resume {statuses[resume].result()}, terminate {statuses[terminate].result()}", workflow


def schedule_next_task(is_broken):
    workflow = start()
    with broken_insert("task_scheduled", is_broken):
        return f"complete {complete(workflow)}", workflow


def pause_and_retry(is_broken):
    workflow = start()
    with broken_insert("workflow_index", f"{is_broken} and new.workflow_id = '{workflow}'"):
        return f"pause {pause(workflow)}, retry {pause(workflow)}", workflow


steps = ["pack", "ship"]
call("POST", "metadata/taskdefs", [dict(name=step) for step in steps])
call("POST", "metadata/workflow", dict(name="order", version=1, tasks=[dict(name=step, taskReferenceName=step) for step in steps]))
results = []
for case in (schedule_next_task, pause_and_retry):
    results += [(f"{case.__name__}, control", *case(False)), (f"{case.__name__}, broken", *case(True))]
results += [("resume first", *race(1, resume, terminate)), ("terminate first", *race(1, terminate, resume))]
results += [("concurrent", *race(2, *order)) for order in [(terminate, resume), (resume, terminate)] * 20]
time.sleep(70)  # The sweeper's default interval is 30 s.
for line, count in Counter(f"{name}: {responses}; {state(workflow)}" for name, responses, workflow in results).items():
    print(f"{count} x {line}")
