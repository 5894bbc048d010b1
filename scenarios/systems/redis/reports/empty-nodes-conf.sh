#!/usr/bin/env bash
# Shows that a Redis Cluster node loses its identity in a power loss. See empty-nodes-conf.md.
# Needs root, xfsprogs and Redis on the PATH. Run it with: unshare --mount --net bash empty-nodes-conf.sh
set -euo pipefail
ip link set lo up
work=$(mktemp -d) && cd "$work"
trap 'kill -9 $(jobs -p); wait 2>/dev/null; umount 7001; rm -rf "$work"' EXIT
mkdir 7001 7002 7003
truncate -s 320M disk.img && mkfs.xfs -q disk.img && mount -o loop disk.img 7001

start() {
  redis-server --port "$1" --dir "$1" --cluster-enabled yes --cluster-node-timeout 1000 --appendonly yes --appendfsync always >/dev/null &
  pids[$1]=$!
  until redis-cli -p "$1" ping &>/dev/null; do sleep 0.1; done
}
show() {
  echo "$1: ID $(redis-cli -p 7001 cluster myid | cut -c 1-8), $(redis-cli -p 7001 cluster nodes | wc -l) known nodes"
}

for port in 7001 7002 7003; do start $port; done
redis-cli --cluster create 127.0.0.1:{7001,7002,7003} --cluster-yes >/dev/null
redis-cli -p 7001 config set cluster-require-full-coverage no >/dev/null
sleep 5 && sync -f 7001
show "Before"

kill -9 "${pids[7003]}"
until grep -q 'master,fail ' 7001/nodes.conf; do sleep 0.1; done
until [[ $(redis-cli -p 7001 set b 1) == OK ]]; do sleep 0.1; done # the fsync of the AOF also commits the rename

xfs_io -x -c shutdown 7001 # discards everything that has not reached the disk, as a power loss does
kill -9 "${pids[7001]}" && wait "${pids[7001]}" || true
umount 7001 && mount -o loop disk.img 7001
echo "nodes.conf has $(stat -c %s 7001/nodes.conf) bytes"
start 7001
show "After"
