# Variables and functions that the scripts in .ci share.
# shellcheck disable=SC2034

home=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
script_path=$(realpath "$0")
script_name=$(realpath --relative-to="$home/.ci" "$0")
version=$(sed -n 's|^  <version>\(.*\)</version>|\1|p' "$home/pom.xml")
bin=${JAVA_HOME:+$JAVA_HOME/bin/}
mvn=(mvn -q -B -ntp)

# The checkout whose template, examples and manual the checks follow. .ci/compatibility/programs selects an earlier release.
examples=${ARIADNE_EXAMPLES:-$home}

# The builds are too short for the optimizing compiler and a concurrent garbage collector to pay off.
[[ ${MAVEN_OPTS:-}${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-} == *+Use*GC* ]] ||
  export MAVEN_OPTS="-XX:TieredStopAtLevel=1 -XX:+UseParallelGC -XX:MetaspaceSize=256m ${MAVEN_OPTS:-}"

# The exit status of 'fail'. A script that reserves 1 for a failed check sets it to 2.
failure_status=1

# fail REASON [STATUS]
fail() {
  echo "$script_name: $1" >&2
  exit "${2:-$failure_status}"
}

# help_if_asked ARGUMENT...: prints the comment at the top of the script and exits, if an argument is --help.
help_if_asked() {
  [[ " $* " == *" --help "* ]] || return 0
  sed -n '2,/^set/s/^# \?//p' "$script_path"
  exit
}

# Creates the folder $work, which is deleted when the script ends.
make_work() {
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
}

# passes COMMAND... and fails COMMAND...: run a command with its output in $work/log, and check its exit status.
passes() { "$@" >"$work/log" 2>&1 </dev/null || fail_with_log "'$*' failed in $PWD"; }
fails() { ! "$@" >"$work/log" 2>&1 </dev/null || fail_with_log "'$*' passed in $PWD, but should fail"; }

fail_with_log() {
  cat "$work/log" >&2
  fail "$1"
}

# copy_repository DIR: copies the local Maven repository without Ariadne, so that what a script installs cannot replace modules in later builds.
copy_repository() {
  cp -al "${MAVEN_REPOSITORY:-$HOME/.m2/repository}" "$1" 2>/dev/null || mkdir -p "$1"
  rm -rf "$1/dev/ariadne"
}

# install_libraries [MAVEN_OPTION...]: installs the libraries into a private Maven repository, and exports its path as $ARIADNE_REPOSITORY.
# The scripts that this script starts inherit the variable, so they do not build the libraries again.
install_libraries() {
  [[ ! ${ARIADNE_REPOSITORY:-} ]] || return 0
  export ARIADNE_REPOSITORY=$work/repository
  copy_repository "$ARIADNE_REPOSITORY"
  passes "${mvn[@]}" "-Dmaven.repo.local=$ARIADNE_REPOSITORY" -f "$home/pom.xml" -T 1C -pl '!scenarios,!scenarios/lab,!kvstore/cli' install -Dmaven.test.skip "$@"
}

# Makes $mvn use the installed libraries.
use_libraries() {
  install_libraries
  mvn+=("-Dmaven.repo.local=$ARIADNE_REPOSITORY")
}

# Copies the template and the examples into $work/ariadne, where the manual's commands expect them.
copy_examples() {
  mkdir "$work/ariadne"
  tar -C "$examples" --exclude=target -c template scenarios/examples | tar -x -C "$work/ariadne"
}

# from_conda FOLDER PACKAGE...: installs packages from conda-forge into $work/FOLDER.
from_conda() {
  command -v micromamba >/dev/null || fail "this script needs ${*: -1}; install it, or micromamba, which provides it"
  passes micromamba create -y -q -p "$work/$1" -c conda-forge --override-channels "${@:2}"
}

# need PROGRAM...: installs the programs that are not on the PATH from conda-forge.
need() {
  local program
  for program; do
    command -v "$program" >/dev/null || { from_conda "$program" "$program" && PATH=$PATH:$work/$program/bin; }
  done
}

need_gradle() {
  [[ $(type -P gradle && gradle --version) == *"Gradle 9."* ]] || { from_conda gradle --no-deps gradle=9 && PATH=$work/gradle/bin:$PATH; }
}

# from_debian 'PACKAGE...' FOLDER PACKAGE...: installs the first packages if they are missing, and only unpacks the others into $work/FOLDER.
from_debian() {
  local package libraries missing=()
  libraries=$(apt-cache depends --important "${@:3}" | sed -n 's/^ *Depends: \(lib.*\)/\1/p' | sort -u) && [[ $libraries ]] ||
    fail "apt does not know ${*:3}; run 'apt-get update'"
  for package in $1 $libraries; do
    [[ $(dpkg-query -W -f '${db:Status-Status}' "$package" 2>/dev/null) == installed* ]] || missing+=("$package")
  done
  if ((${#missing[@]})); then
    [[ $EUID == 0 ]] || fail "install the missing packages as root: apt-get install ${missing[*]}"
    DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}"
  fi
  (cd "$work" && apt-get download -qq "${@:3}" && for package in *.deb; do dpkg -x "$package" "$2"; done)
}

# Prints the feature release of the JDK that JAVA_HOME selects, such as 17.
jdk_release() {
  "${bin}javac" -version 2>&1 | sed -n 's/^javac \([0-9]*\).*/\1/p'
}

# Prints the exact build of that JDK.
jdk_build() {
  "${bin}java" -version 2>&1 | grep -m 1 -o '(build .*)' || true
}

# version_at COMMIT: prints the project's version at a commit, or nothing if the commit does not exist.
version_at() {
  git -C "$home" show "$1:pom.xml" 2>/dev/null | sed -n 's|^  <version>\(.*\)</version>|\1|p'
}

# The functions below let a script resume. The file $passed has a line for each check that has passed: its inputs, $conditions and its name.

# inputs [PATHSPEC...]: prints a hash of the selected files of the current commit, or nothing if any of them has uncommitted changes.
inputs() {
  [[ $(git status --porcelain -- "$@" 2>&1) ]] || git ls-files -s -- "$@" | git hash-object --stdin
}

# has_passed NAME INPUTS: succeeds if the check has passed with these inputs and under the same conditions.
has_passed() {
  [[ $2 ]] && grep -sqxF "$2 $conditions $1" "$passed"
}

# record_pass NAME INPUTS [PATHSPEC...]: records a pass, unless the files have changed since the check computed its inputs.
record_pass() {
  [[ ! $2 || $2 != "$(inputs "${@:3}")" ]] || echo "$2 $conditions $1" >>"$passed"
}

# found_by RESULTS...: prints the parts of the search that have found the failures in the given results.json files.
found_by() {
  cat "$@" | tr -d ' \n' | grep -o '"foundBy":\[[^]]*' | cut -d '[' -f 2 | tr -d '"' | sort -u | paste -sd ' '
}
