# Starts the nodes of one cluster on the loopback interface, for the other scripts in this folder. .ci/checks/operators runs them.
ariadne=$PWD/ariadne
dir=$(mktemp -d); cd "$dir"
declare -A pid
cluster=http://127.0.0.1:25021,http://127.0.0.1:25022,http://127.0.0.1:25023
u1=http://127.0.0.1:25121 u2=http://127.0.0.1:25122 u3=http://127.0.0.1:25123

node() { "$ariadne" node --id "$1" --cluster "$cluster" --port "2512$1" "${@:2}" >>"log-$1" 2>&1 & pid[$1]=$!; }
stop() { for i in "$@"; do kill "${pid[$i]}"; wait "${pid[$i]}"; unset "pid[$i]"; done; }
runs() { kill -0 "${pid[$1]}" 2>/dev/null; }
# Waits until each of the nodes is ready.
ready() {
  for url in "$@"; do
    for _ in $(seq 120); do curl -fs -m 3 -o /dev/null "$url/ready" && continue 2; sleep 0.5; done
    echo "$url is not ready: $(tail -n 1 log-"${url: -1}")"; exit 1
  done
}
put() { curl -s -m 20 -o /dev/null -w '%{http_code}' -X PUT -d "$2" "$1"; }
revision() { curl -s -m 20 -D - -o /dev/null "$1" | tr -d '\r' | sed -n 's/^[Rr]evision: //p'; }
fault() { echo "FAILED: $*"; faults=$((${faults:-0} + 1)); }
end() {
  rc=$?
  for i in "${!pid[@]}"; do { kill -9 "${pid[$i]}"; wait "${pid[$i]}"; } 2>/dev/null; done
  rm -rf "$dir"
  [ -n "${faults:-}" ] && rc=1
  [ $rc = 0 ] && echo passed
  exit $rc
}
trap end EXIT
