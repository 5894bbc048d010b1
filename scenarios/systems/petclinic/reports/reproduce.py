#!/usr/bin/env python3
"""Reproduces the bugs of this folder. The argument is the URL of a REST PetClinic with its sample data."""
import json
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.request import Request, urlopen

OWNER = dict(firstName="Ann", lastName="Lee", address="Main Street", city="Rome", telephone="6085551023")
PET = dict(name="Old", birthDate="2020-01-01", type=dict(id=1, name="cat"))


def call(method, path, body=None):
    """Returns the response's body, and raises an error unless the request succeeds."""
    data = json.dumps(body).encode() if body else None
    with urlopen(Request(f"{sys.argv[1]}/petclinic/api/{path}", data, {"Content-Type": "application/json"}, method=method)) as response:
        return json.loads(response.read() or "null")


def attempt(threads, order):
    owner = call("POST", "owners", OWNER)["id"]
    pet = call("POST", f"owners/{owner}/pets", PET)
    updates = dict(pet=(f"pets/{pet['id']}", dict(pet, name="New")), owner=(f"owners/{owner}", dict(OWNER, city="Oslo")))
    with ThreadPoolExecutor(threads) as pool:
        list(pool.map(lambda entity: call("PUT", *updates[entity]), order))
    stored = call("GET", f"owners/{owner}")
    return f"city {stored['city']}, pet {stored['pets'][0]['name']}"


for name, threads, order in [("pet first", 1, ["pet", "owner"]), ("owner first", 1, ["owner", "pet"]), ("concurrent", 2, ["pet", "owner"])]:
    for result, count in sorted(Counter(attempt(threads, order) for _ in range(50)).items()):
        print(f"{name}: {result} ({count} of 50)")

for pets in (0, 1):
    pet_type = call("POST", "pettypes", dict(name=f"ferret{pets}"))
    owner = call("POST", "owners", OWNER)["id"]
    if pets:
        call("POST", f"owners/{owner}/pets", dict(PET, type=pet_type))
    call("DELETE", f"owners/{owner}")
    exists = any(each["id"] == pet_type["id"] for each in call("GET", "pettypes"))
    print(f"deleted an owner {'with' if pets else 'without'} a pet: type exists {exists}")
