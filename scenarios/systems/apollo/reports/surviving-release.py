#!/usr/bin/env python3
"""Publishes a release while its app is deleted. The argument is the URL of an empty Apollo admin service."""
import json
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError
from urllib.request import Request, urlopen

NAMESPACE = "/clusters/default/namespaces/application"
HEADERS = {"Content-Type": "application/json", "Accept": "application/json"}


def call(method, path, **body):
    data = json.dumps(dict(body, dataChangeCreatedBy="ann", dataChangeLastModifiedBy="ann")).encode() if body else None
    try:
        with urlopen(Request(sys.argv[1] + "/apps" + path, data, HEADERS, method=method)) as response:
            return response.status, json.loads(response.read() or "{}")
    except HTTPError as error:
        return error.code, {}


def create(app):
    return call("POST", "", appId=app, name=app, orgId="o", orgName="o", ownerName="ann", ownerEmail="ann@example.org")[0]


def publish(app):
    return call("POST", f"/{app}{NAMESPACE}/releases?name=first&operator=ann")[0]


def delete(app):
    return call("DELETE", f"/{app}?operator=ann")[0]


def run(name, threads, requests):
    results = Counter()
    for attempt in range(10):
        app = f"{name}_{attempt}"
        create(app)
        namespace_id = call("GET", f"/{app}{NAMESPACE}")[1]["id"]
        call("POST", f"/{app}{NAMESPACE}/items", namespaceId=namespace_id, key="color", value="old")
        with ThreadPoolExecutor(threads) as pool:
            statuses = {request: pool.submit(request, app) for request in requests}
        created = create(app)
        release = call("GET", f"/{app}{NAMESPACE}/releases/latest")[1].get("configurations")
        results[f"publish {statuses[publish].result()}, delete {statuses[delete].result()}, create {created}, release {release}"] += 1
    for result, count in sorted(results.items()):
        print(f"{name}: {result} ({count} of 10)")


run("publish_first", 1, [publish, delete])
run("delete_first", 1, [delete, publish])
run("concurrent", 2, [delete, publish])
