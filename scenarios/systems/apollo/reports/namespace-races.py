#!/usr/bin/env python3
"""Sends pairs of requests for one namespace, in turn and concurrently. The arguments are the URL of an Apollo admin service, and the name of a race."""
import json
import sys
import uuid
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError
from urllib.request import Request, urlopen

ATTEMPTS = 20
HEADERS = {"Content-Type": "application/json", "Accept": "application/json"}


def call(method, path, **body):
    data = json.dumps(dict(body, dataChangeCreatedBy="ann", dataChangeLastModifiedBy="ann")).encode() if body else None
    try:
        with urlopen(Request(sys.argv[1] + path, data, HEADERS, method=method)) as response:
            return response.status, json.loads(response.read() or "{}")
    except HTTPError as error:
        return error.code, {}


class App:
    """A new app whose namespace has one item."""

    def __init__(self):
        self.id = uuid.uuid4().hex
        self.namespace = f"/apps/{self.id}/clusters/default/namespaces/application"
        self.create()
        self.namespace_id = call("GET", self.namespace)[1]["id"]
        self.item = self.add_item("color", "red")[1]["id"]

    def create(self):
        return call("POST", "/apps", appId=self.id, name="shop", orgId="o", orgName="o", ownerName="ann", ownerEmail="ann@example.org")

    def add_item(self, key="password", value="secret"):
        return call("POST", f"{self.namespace}/items", namespaceId=self.namespace_id, key=key, value=value)

    def update_item(self):
        return call("PUT", f"{self.namespace}/items/{self.item}", key="color", value="blue")

    def delete_item(self):
        return call("DELETE", f"/items/{self.item}?operator=ann")

    def publish(self):
        return call("POST", f"{self.namespace}/releases?name=release&operator=ann")

    def delete(self):
        return call("DELETE", f"/apps/{self.id}?operator=ann")

    def items(self):
        return f"items {[(item['key'], item['value']) for item in call('GET', f'{self.namespace}/items')[1]]}"

    def predecessors(self):
        history = call("GET", f"{self.namespace}/releases/histories")[1]["content"]
        numbers = {0: "none"} | {release: number for number, release in enumerate(sorted(entry["releaseId"] for entry in history), 1)}
        return ", ".join(sorted(f"release {numbers[entry['releaseId']]} follows {numbers[entry['previousReleaseId']]}" for entry in history))

    def inherited_history(self):
        self.create()
        changes = [json.loads(commit["changeSets"]) for commit in call("GET", f"{self.namespace}/commit")[1]]
        return f"history of the new app {[(item['key'], item['value']) for change in changes for item in change['createItems']]}"


RACES = {
    "restored-item": (App.update_item, App.delete_item, App.items),
    "inherited-history": (App.add_item, App.delete, App.inherited_history),
    "forked-history": (App.publish, App.publish, App.predecessors),
}


def run(name, threads, requests, inspect):
    results = Counter()
    for _ in range(ATTEMPTS):
        app = App()
        with ThreadPoolExecutor(threads) as pool:
            responses = [pool.submit(request, app) for request in requests]
        statuses = ", ".join(f"{request.__name__} {response.result()[0]}" for request, response in zip(requests, responses))
        results[f"{statuses}; {inspect(app)}"] += 1
    for result, count in sorted(results.items()):
        print(f"{name}: {result} ({count} of {ATTEMPTS})")


first, second, inspection = RACES[sys.argv[2]]
run("serial", 1, [first, second], inspection)
if first != second:
    run("serial", 1, [second, first], inspection)
run("concurrent", 2, [second, first], inspection)
