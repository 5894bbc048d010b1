#!/usr/bin/env python3
"""Creates a table while its schema is deleted. The argument is the URL of an empty Unity Catalog server without authorization."""
import json
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from urllib.error import HTTPError
from urllib.request import Request, urlopen

API = sys.argv[1] + "/api/2.1/unity-catalog/"


def call(method, path, **body):
    data = json.dumps(body).encode() if body else None
    try:
        with urlopen(Request(API + path, data, {"Content-Type": "application/json"}, method=method)) as response:
            return response.status
    except HTTPError as error:
        return error.code


def create_table(schema):
    column = dict(name="id", type_text="int", type_name="INT", position=0,
                  type_json=json.dumps(dict(name="id", type="integer", nullable=True, metadata={})))
    return call("POST", "tables", name="orders", catalog_name="shop", schema_name=schema, columns=[column],
                table_type="EXTERNAL", data_source_format="PARQUET", storage_location=f"file:///tmp/shop/{schema}")


def delete_schema(schema):
    return call("DELETE", f"schemas/shop.{schema}")


def run(name, threads, requests):
    results = Counter()
    for attempt in range(20):
        schema = f"{name}_{attempt}"
        call("POST", "schemas", name=schema, catalog_name="shop")
        with ThreadPoolExecutor(threads) as pool:
            statuses = {request: pool.submit(request, schema) for request in requests}
        read = call("GET", f"tables/shop.{schema}.orders")
        results[f"create {statuses[create_table].result()}, delete {statuses[delete_schema].result()}, get {read}"] += 1
    for result, count in sorted(results.items()):
        print(f"{name}: {result} ({count} of 20)")


call("POST", "catalogs", name="shop")
run("create_first", 1, [create_table, delete_schema])
run("delete_first", 1, [delete_schema, create_table])
run("concurrent", 2, [create_table, delete_schema])
