#!/usr/bin/env bash
# Shows that a power loss soon after the bootstrap erases the rules of bootstrap.pg_hba. See lost-pg-hba.md.
# Needs root, xfsprogs, the user postgres, and etcd, Patroni and PostgreSQL on the PATH.
# Run it with: unshare --mount --net --pid --fork --mount-proc bash lost-pg-hba.sh
set -euo pipefail
(($$ == 1)) || { echo "Run this script with the command in its header." && exit 2; }
ip link set lo up
mount -t tmpfs none /mnt && cd /mnt && mkdir disk
truncate -s 320M disk.img && mkfs.xfs -q disk.img && mount -o loop disk.img disk && chown postgres disk
cat >patroni.yml <<'END'
scope: demo
name: node1
restapi: {listen: '127.0.0.1:8008', connect_address: '127.0.0.1:8008'}
etcd3: {host: '127.0.0.1:2379'}
bootstrap:
  dcs: {loop_wait: 2}
  initdb: [auth-host: trust]
  pg_hba: [host all all 127.0.0.2/32 trust]
postgresql:
  listen: 127.0.0.1,127.0.0.2:5432
  connect_address: 127.0.0.1:5432
  data_dir: /mnt/disk/data
  pgpass: /mnt/pgpass
  authentication: {superuser: {username: postgres}, replication: {username: replicator}}
  parameters: {unix_socket_directories: /mnt}
END
ip route replace local 127.0.0.2 dev lo src 127.0.0.2 table local # the client's address, which only the added rule admits
etcd &>etcd.log &

start() {
  setpriv --reuid postgres --regid postgres --clear-groups patroni patroni.yml &>>patroni.log &
  patroni=$!
  until curl -fs http://127.0.0.1:8008/primary >/dev/null && pg_isready -qh 127.0.0.1; do sleep 0.5; done
}
client() {
  psql -h 127.0.0.2 -U postgres -Atc "$1" || true
}

start
client "create table t as select 'committed row'"
xfs_io -x -c shutdown disk # discards everything that has not reached the disk, as a power loss does
kill -9 "$patroni" $(pgrep -u postgres) && sleep 1
umount disk && mount -o loop disk.img disk
start
client "table t"
psql -h 127.0.0.1 -U postgres -Atc "table t"
