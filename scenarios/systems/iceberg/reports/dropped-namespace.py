#!/usr/bin/env python3
"""Sets a property while its namespace is dropped. The argument is the URL of an empty REST catalog that uses JdbcCatalog."""
import json
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError
from urllib.request import Request, urlopen

API = sys.argv[1] + "/v1/namespaces"


def call(method, path, **body):
    data = json.dumps(body).encode() if body else None
    try:
        with urlopen(Request(API + path, data, {"Content-Type": "application/json"}, method=method)) as response:
            return response.status
    except HTTPError as error:
        return error.code


def update(namespace):
    return call("POST", f"/{namespace}/properties", updates={"tier": "gold"})


def drop(namespace):
    return call("DELETE", f"/{namespace}")


def run(name, threads, requests):
    results = Counter()
    for attempt in range(40):
        namespace = f"{name}_{attempt}"
        call("POST", "", namespace=[namespace], properties={"owner": "ann"})
        with ThreadPoolExecutor(threads) as pool:
            statuses = {request: pool.submit(request, namespace) for request in requests}
        read = call("GET", f"/{namespace}")
        results[f"update {statuses[update].result()}, drop {statuses[drop].result()}, get {read}"] += 1
    for result, count in sorted(results.items()):
        print(f"{name}: {result} ({count} of 40)")


run("update_first", 1, [update, drop])
run("drop_first", 1, [drop, update])
run("concurrent", 2, [drop, update])
