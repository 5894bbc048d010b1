#!/bin/bash
# Ends a database connection while Marquez stores a new schema, and then repeats the event.
# The argument is the URL of an empty Marquez server. psql must connect to its database without options.
url=$1/api/v1/lineage
fields=dataset_schema_versions_field_mapping

send() {
    curl -s -o /dev/null -w "$1: status %{http_code}\n" "$url" -H 'Content-Type: application/json' -d @- <<EVENT
{"eventType": "COMPLETE", "eventTime": "2026-01-01T00:00:00Z", "producer": "https://example.org/test",
 "run": {"runId": "00000000-0000-4000-8000-00000000000$2"}, "job": {"namespace": "shop", "name": "$1"},
 "outputs": [{"namespace": "shop", "name": "$1", "facets": {"schema": {
   "_producer": "https://example.org/test", "_schemaURL": "https://example.org/schema",
   "fields": [{"name": "id", "type": "INT"}, {"name": "total", "type": "INT"}]}}}]}
EVENT
}

send control 1

# The lock holds Marquez at its insertion of the fields, so that the connection ends at this statement.
psql -q -o /dev/null -c "begin; lock $fields" -c "select pg_sleep(8)" \
    -c "select pg_terminate_backend(pid) from pg_locks where relation = '$fields'::regclass and not granted" -c commit &
sleep 2
send fault 2
wait
send fault 2
send fault 3

psql -At -c "select d.name || ': ' || count(f.dataset_field_uuid) || ' fields' from datasets d
    join dataset_schema_versions v on v.dataset_uuid = d.uuid
    left join $fields f on f.dataset_schema_version_uuid = v.uuid group by d.name order by 1"
