#!/usr/bin/env python3
"""Breaks a database connection while a user adds a device. The argument is the URL of an empty Traccar server, whose database psql must reach."""
import json
import subprocess
import sys
from base64 import b64encode
from urllib.error import HTTPError
from urllib.request import Request, urlopen

# A rollback does not undo nextval, so the trigger ends only one session.
BREAK_NEXT_LINK = """
create sequence links;
create function disconnect() returns trigger language plpgsql as $$
begin if nextval('links') = 1 then perform pg_terminate_backend(pg_backend_pid()); end if; return new; end $$;
create trigger disconnect before insert on tc_user_device for each row execute function disconnect()"""


def call(user, path, **body):
    headers = {"Content-Type": "application/json"}
    if user:
        headers["Authorization"] = "Basic " + b64encode(f"{user}:secret".encode()).decode()
    try:
        with urlopen(Request(f"{sys.argv[1]}/api/{path}", json.dumps(body).encode() if body else None, headers)) as response:
            return response.status, json.load(response)
    except HTTPError as error:
        return error.code, None


def add_device(name):
    first, retry = (call("ann", "devices", name=name, uniqueId=name)[0] for _ in range(2))
    exists = any(device["name"] == name for device in call("admin", "devices?all=true")[1])
    visible = any(device["name"] == name for device in call("ann", "devices")[1])
    print(f"{name}: create {first}, retry {retry}, exists {exists}, visible to its creator {visible}")


call(None, "users", name="admin", email="admin", password="secret")
call("admin", "users", name="ann", email="ann", password="secret", deviceLimit=-1)
add_device("control")
subprocess.run(["psql", "-qc", BREAK_NEXT_LINK], check=True)
add_device("broken")
