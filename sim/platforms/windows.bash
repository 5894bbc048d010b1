# The parts of .ci/platforms that use Ariadne under Wine as a user of Windows would.

# expect LOG PATTERN COMMAND...: runs a command, which may fail, and checks that its output has a matching line.
expect() {
  "${@:3}" >"$runs/$1.log" 2>&1 || true
  grep -am1 -E -- "$2" "$runs/$1.log" | sed "s/^/windows: $1: /" && return
  tail -n 30 "$runs/$1.log"
  echo "windows: $1 FAILED, because no line of $runs/$1.log matches '$2'"
  return 1
}

# batch FILE ARGUMENT...: runs a batch file.
batch() {
  wine cmd /c "Z:${1//\//\\}" "${@:2}"
}

# with_node CURL_ARGUMENT...: starts a store node, sends it one request, and kills it. A Windows process is a Linux process under Wine.
with_node() (
  use_wine
  "$WINELOADER" "$windows_jdk/bin/java.exe" -XX:TieredStopAtLevel=1 -cp "Z:$build/ariadne-store-$version/lib/*" \
    dev.ariadne.kvstore.cli.StoreMain node --cluster 127.0.0.1:7001 --port 8001 --data store </dev/null >&2 &
  node=$!
  trap 'kill -9 $node; "$WINESERVER" -w' EXIT
  curl=(curl -fs --noproxy '*')
  "${curl[@]}" -o /dev/null --retry 120 --retry-delay 1 --retry-all-errors http://127.0.0.1:8001/ready &&
    "${curl[@]}" -w ' (status %{http_code})\n' "$@" http://127.0.0.1:8001/colour
)

run_ordinary_tests() {
  mkdir -p data
  echo real >data/input.txt
  java_on windows -Dsim.all -Dsim.threads=1 platforms.Launcher ordinary.OrdinaryTests
  cat target/sim/summary.txt
}

part_windows_use() {
  local status=0 ariadne=$build/ariadne-$version/bin/ariadne.cmd store=$build/ariadne-store-$version/bin/ariadne-store.cmd
  mkdir "$runs/windows-use"
  cd "$runs/windows-use" || return
  expect write 'status 20[0-9]' with_node -X PUT -d blue || status=1
  expect read-after-kill '^blue \(status 200' with_node || status=1
  expect store-launcher 'colour' batch "$store" wal dump store || status=1
  expect tour 'Power loss on server at .* never synced' batch "$ariadne" tour || status=1
  expect sim-all '^Ariadne simulated 4 of 4 tests: 4 passed' run_ordinary_tests || status=1
  return $status
}

# Compiles the tests of sim on Linux, and lists their libraries.
set_up_tests() {
  mvn -q -B -ntp -f "$home" -pl sim -am test-compile dependency:build-classpath -Dmdep.outputFile=target/platforms.classpath || fail "the build failed"
}

part_windows_tests() {
  cd "$home/sim" || return
  classpath=$PWD/target/test-classes:$PWD/target/classes:$(<target/platforms.classpath):$build/checks
  expect sim-tests '^[0-9]{3,} tests passed, 0 failed' java_on windows -Djqwik.tries.default=200 -Djqwik.reporting.onlyfailures=true \
    "-Djqwik.database=Z:$runs/jqwik" "-Dariadne.top=Z:$home" platforms.ModuleTests target/test-classes
}
