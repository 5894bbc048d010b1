#!/usr/bin/env python3
"""Races the deletion of a Keycloak group with the creation of a subgroup, and with a user who joins the group.

The arguments are the URL of a test server, and the name and password of an administrator. The script works in a new realm.
"""
import json
import sys
import time
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError
from urllib.parse import urlencode
from urllib.request import Request, urlopen

SERVER, ADMINISTRATOR, PASSWORD = sys.argv[1:]
REALM = f"races-{int(time.time())}"
ATTEMPTS = 20


def log_in():
    form = urlencode(dict(grant_type="password", client_id="admin-cli", username=ADMINISTRATOR, password=PASSWORD))
    with urlopen(SERVER + "/realms/master/protocol/openid-connect/token", form.encode()) as response:
        return {"Authorization": "Bearer " + json.load(response)["access_token"], "Content-Type": "application/json"}


def send(method, url, body):
    request = Request(url, json.dumps(body).encode() if body else None, headers, method=method)
    try:
        return urlopen(request)
    except HTTPError as error:
        return error


def call(method, path, **body):
    return send(method, f"{SERVER}/admin/realms/{REALM}/{path}", body)


def id_of(created):
    return created.headers["Location"].rpartition("/")[2]


def with_deletion(order, group, write):
    """Sends a write and the deletion of the group in the given order, and returns both responses."""
    def delete():
        return call("DELETE", f"groups/{group}")

    if order == "write_first":
        return write(), delete()
    if order == "delete_first":
        deleted = delete()
        return write(), deleted
    with ThreadPoolExecutor(2) as pool:
        written, deleted = pool.submit(write), pool.submit(delete)
    return written.result(), deleted.result()


def subgroup(order, name):
    parent = id_of(call("POST", "groups", name=name))
    created, deleted = with_deletion(order, parent, lambda: call("POST", f"groups/{parent}/children", name=f"{name}-child"))
    read = call("GET", f"groups/{id_of(created)}").status if created.status == 201 else "-"
    search = call("GET", f"groups?search={name}-child").status
    return f"create {created.status}, delete {deleted.status}, get {read}, search {search}"


def membership(order, name):
    group = id_of(call("POST", "groups", name=name))
    user = id_of(call("POST", "users", username=name))
    joined, deleted = with_deletion(order, group, lambda: call("PUT", f"users/{user}/groups/{group}"))
    listed = len(json.load(call("GET", f"users/{user}/groups")))
    count = json.load(call("GET", f"users/{user}/groups/count"))["count"]
    call("POST", "partialImport", groups=[dict(id=group, name=name, path="/" + name)])
    members = len(json.load(call("GET", f"groups/{group}/members")))
    return f"join {joined.status}, delete {deleted.status}, listed {listed}, count {count}, members after import {members}"


headers = log_in()
send("POST", SERVER + "/admin/realms", dict(realm=REALM, enabled=True))
for case in subgroup, membership:
    for order in "write_first", "delete_first", "concurrent":
        headers = log_in()  # a token expires after a minute
        results = Counter(case(order, f"{case.__name__}-{order}-{attempt}") for attempt in range(ATTEMPTS))
        for result, count in sorted(results.items()):
            print(f"{case.__name__}, {order}: {result} ({count} of {ATTEMPTS})")
