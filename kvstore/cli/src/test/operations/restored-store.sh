# Clients outlive a restore. Their revisions and session IDs must not refer to something else afterwards.
. "$(dirname "$0")/lib.sh"
node 1; node 2; node 3; ready $u1 $u2 $u3
put $u1/v1/kv/lock free >/dev/null
"$ariadne" backup backup --from $u1 >/dev/null || exit 1
for i in $(seq 30); do put $u1/v1/kv/w$i x >/dev/null; done
put $u1/v1/kv/lock mine >/dev/null
known=$(revision $u1/v1/kv/lock)
for i in $(seq 30); do put $u1/v1/kv/later$i x >/dev/null; done
old=$(curl -s -X POST $u1/v1/sessions | tr -dc 0-9)
stop 1 2 3
for i in 1 2 3; do "$ariadne" restore backup --cluster $cluster --id $i --name drill --data restored-$i >/dev/null || exit 1; done
for i in 1 2 3; do node $i --data restored-$i; done; ready $u1 $u2 $u3

(sleep 2; for i in 1 2 3; do put $u1/v1/kv/lock new$i >/dev/null; done) & writer=$!
seen=$(curl -s -m 20 "$u2/v1/watch?prefix=lock&after=$known&wait=6"); wait $writer
case $seen in *'"changes":[]'*) fault "a watch after revision $known reports none of the three changes: $seen";; esac

for i in $(seq 60); do [ "$(revision $u1/v1/kv/lock)" -ge "$known" ] && break; put $u1/v1/kv/lock theirs-$i >/dev/null; done
status=$(put "$u1/v1/kv/lock?revision=$known" misled)
[ "$status" = 204 ] && fault "a write that names revision $known replaces a value that its client never saw"

for _ in $(seq 60); do new=$(curl -s -X POST $u1/v1/sessions | tr -dc 0-9); [ "$new" -ge "$old" ] && break; done
put "$u1/v1/kv/by-old?session=$old&sequence=1" x >/dev/null
status=$(put "$u1/v1/kv/by-new?session=$new&sequence=1" x)
got=$(curl -s -o /dev/null -w '%{http_code}' $u1/v1/kv/by-new)
[ "$status" = 204 ] && [ "$got" != 200 ] && fault "sessions $old and $new: an acknowledged write is missing ($got)"
true
