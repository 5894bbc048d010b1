# The functions that the scripts speed, search-speed, message-speed, services and linux-speed share.
# shellcheck disable=SC2034
source "$(dirname "${BASH_SOURCE[0]}")/../tools.bash"
export LC_NUMERIC=C

# read_options 'NAME|...' ARGUMENT...: sets the variable NAME for each leading option --NAME VALUE. The array $operands gets the other arguments.
read_options() {
  local pattern="^--($1)\$"
  shift
  while [[ ${1:-} == -* ]]; do
    [[ $1 =~ $pattern ]] || fail "unknown option '$1'; see --help"
    (($# >= 2)) || fail "$1 needs a value; see --help"
    declare -g "${1#--}=$2"
    shift 2
  done
  (($#)) || fail "name the commit to compare with; see --help"
  operands=("$@")
}

# commit_of NAME LENGTH: prints the abbreviated hash of a commit.
commit_of() {
  git -C "$home" rev-parse -q --verify "--short=$2" "$1^{commit}" || fail "'$1' is not a commit of this repository; fetch it first"
}

# check_out COMMIT DIR
check_out() {
  mkdir -p "$2"
  git -C "$home" archive "$1" | tar -x -C "$2"
}

# install_checkout CHECKOUT REPOSITORY [MAVEN_ARGUMENT...]: installs the libraries that the measured programs need into a repository of their own.
install_checkout() {
  [[ -d $2 ]] || copy_repository "$2"
  passes "${mvn[@]}" "-Dmaven.repo.local=$2" -f "$1" -pl :ariadne-sim-kafka,:ariadne-sim-postgres,:ariadne-sim-redis -am -Dmaven.test.skip \
    install "${@:3}"
}

# The Maven arguments that write the class path of each module to its file target/class-path.
write_class_path=(org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath -Dmdep.outputFile=target/class-path)

# fix_template DIR: adds the missing sync to a copy of the template, unless its server already has it.
fix_template() {
  local server=$1/src/main/java/notes/NoteServer.java
  grep -q '^ *notes.getFD().sync' "$server" || sed -i '/^ *notes\.write(/a notes.getFD().sync();' "$server"
}

need_jdk_for_orders() {
  (($(jdk_release) >= 21)) || fail "the orders example needs JDK 21 or later, not $(jdk_release); set JAVA_HOME"
}
