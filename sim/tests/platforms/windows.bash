# The parts of .ci/checks/platforms that use Ariadne under Wine as a user of Windows would.

# Under Wine 8, a JVM corrupts its native heap when it closes a default selector with a registered socket. A plain Java program does so too.
# The JDK's older selector, which uses select(), is not affected.
older_selector=-Djava.nio.channels.spi.SelectorProvider=sun.nio.ch.WindowsSelectorProvider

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
  java_on windows -Dsim.all -Dsim.plainJvm=false -Dsim.threads=1 platforms.Launcher ordinary.OrdinaryTests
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
  JAVA_TOOL_OPTIONS=$older_selector expect demo 'no acknowledged write was lost' batch "$ariadne" demo --tour --no-page || status=1
  expect sim-all '^Ariadne simulated 4 of 4 tests: 4 passed' run_ordinary_tests || status=1
  return $status
}

# Prepares a Maven for Windows that works offline. A short build on Linux first downloads the libraries and plugins.
set_up_maven() {
  local maven=$scratch/maven repository=${MAVEN_REPOSITORY:-$HOME/.m2/repository}
  mvn -q -B -ntp -f "$home" test org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath -Dmdep.outputFile=target/platforms.classpath \
    -Dtest=DrawsTest -Dsurefire.failIfNoSpecifiedTests=false || fail "the build failed"
  rm -rf "$maven"
  cp -rL "$(mvn -B -v | sed -n 's/^Maven home: //p')" "$maven"
  # Under Wine, Maven's native library for colours crashes, and its own batch file does not work.
  rm -rf "$maven"/lib/jansi*
  cat >"$maven/bin/mvn.cmd" <<END
@"%JAVA_HOME%\\bin\\java.exe" @.mvn/jvm.config -cp "Z:$maven/boot/*" "-Dclassworlds.conf=Z:$maven/bin/m2.conf" "-Dmaven.home=Z:$maven" "-Dmaven.multiModuleProjectDirectory=%CD%" org.codehaus.plexus.classworlds.launcher.Launcher -o "-Dmaven.repo.local=Z:$repository" %*
END
}

# Builds and tests the current commit in a clone that has a space in its path, with git's default for line ends on Windows.
part_windows_tests() {
  local status=0
  git -c core.autocrlf=true clone -q "$home" "$runs/my clone"
  cd "$runs/my clone" || return
  export WINEPATH=Z:${scratch//\//\\}\\maven\\bin
  expect clone-launcher '^PASSED' wine cmd /c ariadne.cmd replay swarm --seed 17 || status=1
  # Machines do not simulate the older selector, so only the tests with real sockets use it. The last pattern is Surefire's default.
  local real='dev/ariadne/raft/**/*Test.java,dev/ariadne/kvstore/**/*Test.java,**/LoadGeneratorTest.java'
  JAVA_TOOL_OPTIONS=$older_selector expect real-tests 'BUILD SUCCESS' wine cmd /c mvn.cmd -B test "-Dsurefire.includes=$real" || status=1
  expect other-tests 'BUILD SUCCESS' wine cmd /c mvn.cmd -B test "-Dsurefire.excludes=$real,**/*\$*" || status=1
  grep -ah 'Tests run:' "$runs"/{real,other}-tests.log
  return $status
}
