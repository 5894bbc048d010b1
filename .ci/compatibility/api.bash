# The functions that the scripts 'check' and 'signatures' share.
here=$home/.ci/compatibility
mapfile -t releases <"$here/releases"
not_offered=com.google.common.annotations.Beta # an annotation that the libraries do not use
cd "$home"
make_work

mvn -q -B -ntp -f "$here/pom.xml" org.apache.maven.plugins:maven-dependency-plugin:3.11.0:build-classpath \
  -Dmdep.outputFile="$work/classpath" >&2
classpath=$(<"$work/classpath")

# Prints the modules of the POM on standard input, including those of the optional artifacts.
modules() {
  sed -n 's|.*<module>\(.*\)</module>|\1|p' | sort -u
}

# Compiles the libraries of a commit into $work/COMMIT.jar.
build() {
  local to=$work/$1 sources
  git cat-file -e "$1^{commit}" 2>/dev/null || fail "$1 is not a commit of this clone; check the name, or run 'git fetch --unshallow --tags'" 2
  mkdir -p "$to/classes"
  mapfile -t sources < <(git show "$1:pom.xml" | modules | sed 's|$|/src/main/java|' | xargs git ls-tree --name-only "$1")
  git archive "$1" "${sources[@]}" | tar -x -C "$to"
  find "$to" -name '*.java' >"$to/sources"
  # The comparison skips the members that were internal in this release, but not those that became internal later.
  xargs sed -i -E "s/^( +)@Internal\b/\1@$not_offered/" <"$to/sources"
  javac -J-XX:TieredStopAtLevel=1 -J-XX:+UseSerialGC -nowarn -proc:none -encoding UTF-8 -source 17 -target 17 -Xlint:-options -XDignore.symbol.file \
    --add-exports=java.base/{jdk.internal.misc,jdk.internal.access,sun.nio.ch}=ALL-UNNAMED -cp "$classpath" -d "$to/classes" @"$to/sources"
  # The members of a package-private interface are public in their class files, but users cannot name them.
  xargs grep -L '^public ' <"$to/sources" | while read -r source; do
    source=${source#*/src/main/java/}
    rm -f "$to/classes/${source%.java}"\$*.class
  done
  # A release does not offer the packages and types that it marks as internal.
  { xargs grep -l '^@Internal\b' <"$to/sources" || true; } | while read -r source; do
    source=$to/classes/${source#*/src/main/java/}
    if [[ $source == */package-info.java ]]; then
      rm -f "${source%/*}"/*.class
    else
      rm -f "${source%.java}"{,\$*}.class
    fi
  done
  jar --create --file "$to.jar" -C "$to/classes" .
}

# signatures print|stubs ARGUMENT...: Signatures.java describes the arguments.
signatures() {
  java -XX:TieredStopAtLevel=1 -cp "$classpath" "$here/Signatures.java" "$@"
}
