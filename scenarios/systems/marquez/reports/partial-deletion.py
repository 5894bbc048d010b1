#!/usr/bin/env python3
"""Sends a lineage event while its namespace is deleted. The argument is the URL of an empty Marquez server."""
import json
import sys
import uuid
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.request import Request, urlopen


def call(method, path, **body):
    """Returns the response's JSON, and throws unless the request succeeds."""
    data = json.dumps(body).encode() if body else None
    with urlopen(Request(sys.argv[1] + "/api/v1/" + path, data, {"Content-Type": "application/json"}, method=method)) as response:
        return json.loads(response.read() or "{}")


def send_event(namespace):
    call("POST", "lineage", eventType="COMPLETE", eventTime="2026-01-01T00:00:00Z", producer="https://example.org/test",
         run=dict(runId=str(uuid.uuid4())), job=dict(namespace=namespace, name="load"), outputs=[dict(namespace=namespace, name="sales")])


def delete(namespace):
    call("DELETE", f"namespaces/{namespace}")


def run(name, threads, requests):
    results = Counter()
    for attempt in range(20):
        namespace = f"{name}_{attempt}"
        call("PUT", f"namespaces/{namespace}", ownerName="ann")
        with ThreadPoolExecutor(threads) as pool:
            list(pool.map(lambda request: request(namespace), requests))
        hidden = call("GET", f"namespaces/{namespace}")["isHidden"]
        jobs, datasets = (len(call("GET", f"namespaces/{namespace}/{kind}")[kind]) for kind in ("jobs", "datasets"))
        results[f"hidden {hidden}, jobs {jobs}, datasets {datasets}"] += 1
    for result, count in sorted(results.items()):
        print(f"{name}: {result} ({count} of 20)")


run("event_first", 1, [send_event, delete])
run("delete_first", 1, [delete, send_event])
run("concurrent", 2, [send_event, delete])
