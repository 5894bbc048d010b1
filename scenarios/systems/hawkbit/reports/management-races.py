#!/usr/bin/env python3
"""Sends pairs of requests to hawkBit's management API, in turn and concurrently. The arguments are the server's URL, and the name of a race."""
import base64
import json
import sys
import time
import uuid
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError
from urllib.request import Request, urlopen

ATTEMPTS = 30
STEP_SECONDS = 0.004  # the second request starts between zero and nine steps after the first one
HEADERS = {"Content-Type": "application/json", "Authorization": "Basic " + base64.b64encode(b"admin:admin").decode()}


def call(method, path, body=None):
    data = None if body is None else json.dumps(body).encode()
    try:
        with urlopen(Request(f"{sys.argv[1]}/rest/v1/{path}", data, HEADERS, method=method)) as response:
            return response.status, json.loads(response.read() or "{}")
    except HTTPError as error:
        return error.code, {}


def create(path, **values):
    return call("POST", path, [dict(values, name=uuid.uuid4().hex)])[1][0]


def new_module():
    return create("softwaremodules", version="1", type="os")["id"]


def new_distribution(module):
    return create("distributionsets", version="1", type="os", modules=[{"id": module}])["id"]


def new_target():
    return create("targets", controllerId=uuid.uuid4().hex)["controllerId"]


# Each race prepares its data, and returns its requests A and B, and a function that describes the result.


def reverted_configuration():
    old, new = (create("distributionsettypes", key=uuid.uuid4().hex)["id"] for _ in range(2))
    call("PUT", "system/configs", {"default.ds.type": old})
    call("DELETE", "system/configs/rollout.approval.enabled")
    update = {"rollout.approval.enabled": False, "default.ds.type": new}
    others = {key: entry["value"] for key, entry in call("GET", "system/configs")[1].items() if key not in update and entry.get("value") is not None}
    return [("PUT", "system/configs", update | others), ("PUT", "system/configs", update)], lambda: "the default type is the " + ("new" if call("GET", "system/configs/default.ds.type")[1]["value"] == new else "old") + " one"


def deleted_actions():
    target = f"targets/{new_target()}"
    for _ in range(4):
        call("POST", f"{target}/assignedDS?offline=true", {"id": new_distribution(new_module())})
    cleanup = ("DELETE", f"{target}/actions?keepLast=2")
    return [cleanup, cleanup], lambda: f"{call('GET', f'{target}/actions')[1]['total']} of 4 actions remain"


def locked_module():
    module = new_module()
    distribution = f"distributionsets/{new_distribution(module)}"
    assignment = ("POST", f"{distribution}/assignedTargets", [{"id": new_target()}])
    return [assignment, ("DELETE", distribution)], lambda: (
        f"GET of the set {call('GET', distribution)[0]}, module locked: {call('GET', f'softwaremodules/{module}')[1]['locked']}")


def vanished_module():
    module = new_module()
    name = uuid.uuid4().hex
    creation = ("POST", "distributionsets", [{"name": name, "version": "1", "type": "os", "modules": [{"id": module}]}])
    return [creation, ("DELETE", f"softwaremodules/{module}")], lambda: (
        f"modules of each set: {[len(each['modules']) for each in call('GET', f'distributionsets?q=name=={name}')[1]['content']]}")


RACES = {race.__name__.replace("_", "-"): race for race in [reverted_configuration, deleted_actions, locked_module, vanished_module]}


def run(name, threads, order):
    results = Counter()
    for attempt in range(ATTEMPTS):
        requests, describe = RACES[sys.argv[2]]()
        responses = {}
        with ThreadPoolExecutor(threads) as pool:
            for index in order:
                responses[index] = pool.submit(call, *requests[index])
                time.sleep(attempt % 10 * STEP_SECONDS)
        results[f"A {responses[0].result()[0]}, B {responses[1].result()[0]}, {describe()}"] += 1
    for result, count in sorted(results.items()):
        print(f"{name}: {result} ({count} of {ATTEMPTS})")


run("A, then B", 1, [0, 1])
run("B, then A", 1, [1, 0])
run("concurrent", 2, [0, 1])
