# Sets up the foreign JVMs below $scratch for .ci/checks/platforms.
# Each foreign JVM has a Linux JVM of the same update release as its reference, because an update can change a hash.

debian_jdk=$scratch/debian/jdk # the reference for macOS and Arm
arm_jdk=$scratch/arm/jdk
macos_jdk=$scratch/macos/jdk
conda_release=17.0.18
conda_jdk=$scratch/conda/lib/jvm # the reference for Windows
windows_jdk=$scratch/windows/Library/lib/jvm
later_windows_releases=(21 24) # only for the check of the rules
tools=$scratch/tools/usr

# once NAME COMMAND...: runs a command that fills the folder $scratch/NAME, unless an earlier run has completed it.
once() {
  [[ ! -f $scratch/$1/complete ]] || return 0
  echo "platforms: setting up $1"
  rm -rf "${scratch:?}/$1"
  mkdir -p "$scratch/$1"
  (
    cd "$scratch/$1"
    step=$1
    trap 'tail -n 20 "$scratch/$step.log" >&3; fail "cannot set up $step" 2>&3' EXIT
    "${@:2}"
    trap - EXIT
  ) 3>&2 >"$scratch/$1.log" 2>&1 </dev/null
  touch "$scratch/$1/complete"
}

# debian ARCHITECTURE ARGUMENT...: runs apt-get for Debian 12 with a private configuration.
debian() {
  local apt=$scratch/apt-$1 keyring=/usr/share/keyrings/debian-archive-keyring.gpg
  local options=(-qq -o "Dir::Etc::SourceList=$apt/sources.list" -o "Dir::Etc::SourceParts=$apt/parts" -o "Dir::State::Lists=$apt/lists"
    -o "Dir::Cache=$apt/cache" -o "Dir::State::status=$apt/status" -o "APT::Architecture=$1" -o "APT::Architectures=$1"
    -o "APT::Sandbox::User=$(id -un)" -o Debug::NoLocking=1)
  if [[ ! -f $apt/updated ]]; then
    [[ -f $keyring ]] || apt-get install -y -qq debian-archive-keyring # Ubuntu lacks it, and this step needs root
    mkdir -p "$apt"/{lists/partial,cache,parts}
    touch "$apt/status"
    printf "%s [signed-by=$keyring] ${DEBIAN_MIRROR:-http://deb.debian.org/debian} bookworm main\n" \
      deb deb-src >"$apt/sources.list"
    apt-get "${options[@]}" update --error-on=any
    touch "$apt/updated"
  fi
  apt-get "${options[@]}" "${@:2}"
}

# unpack ARCHITECTURE PACKAGE...: unpacks Debian packages into the current folder.
unpack() {
  local file
  debian "$1" download "${@:2}"
  for file in *.deb; do
    dpkg-deb -x "$file" .
    rm "$file"
  done
  # Debian's JDKs link to /etc and /usr by absolute paths.
  find . -type l -lname '/*' | while read -r file; do
    ln -sfn "$PWD$(readlink "$file")" "$file"
  done
}

# unpack_jdk ARCHITECTURE PACKAGE...: unpacks Debian's JDK 17 and further packages, and links 'jdk' to the JDK's home.
unpack_jdk() {
  unpack "$1" openjdk-17-{jre,jdk}-headless "${@:2}"
  ln -s "$(dirname "$(find . -type d -name jmods)")" jdk
}

install_conda_jdk() {
  command -v micromamba >/dev/null || { echo "Install micromamba, which provides the JDKs for Windows." && return 1; }
  micromamba create -y -q -r "$scratch/mamba" -p "$PWD/environment" -c conda-forge --override-channels --platform "$1" "openjdk=$2"
  ln -s environment/{lib,Library} .
}

unpack_arm() {
  local program
  unpack_jdk arm64 libc6 libstdc++6 libgcc-s1 zlib1g
  # The kernel cannot start Arm programs, so the two programs that attach the agent become scripts.
  for program in "$arm_jdk"/{bin/java,lib/jspawnhelper}; do
    mv "$program" "$program.arm"
    printf '#!/bin/sh\nexec "%s" -cpu cortex-a72 -L "%s" "%s" "$@"\n' "$tools/bin/qemu-aarch64-static" "$PWD" "$program.arm" >"$program"
    chmod +x "$program"
  done
}

# Builds a Linux JDK in which the classes for macOS replace those for Linux. They are compiled from Debian's source package.
build_macos() {
  local module name jdk=$debian_jdk/bin quick=-J-XX:TieredStopAtLevel=1
  debian amd64 source --download-only openjdk-17
  tar -xf openjdk-17_*.orig.tar.xz --wildcards --strip-components=1 '*/src/java.base/*/classes' '*/src/jdk.net/macosx'
  rm openjdk-17_*
  cp src/java.base/share/classes/sun/nio/fs/PollingWatchService.java src/java.base/macosx/classes/sun/nio/fs
  for module in java.base jdk.net; do
    rm -rf "src/$module/macosx/classes"/{apple,sun/util,module-info*} # the key chain and the host's locale, which are off by default
    find "src/$module/macosx/classes" -name '*.java' >sources
    "$jdk/javac" $quick -g -nowarn -XDignore.symbol.file -XDstringConcat=inline --patch-module "$module=src/$module/macosx/classes" -d "$module" @sources
  done

  "$jdk/jmod" $quick extract --dir base "$debian_jdk/jmods/java.base.jmod"
  # The launcher needs Linux's classes for container metrics.
  find src/java.base/{linux,macosx}/classes -name '*.java' ! -path '*/internal/platform/*' -printf '%P\n' | while read -r name; do
    rm -f "base/classes/${name%.java}"{,\$*}.class
  done
  cp -r java.base/. base/classes
  # Shared classes refer to the type of Linux's provider. A constant of a class file begins with its length.
  grep -rlZ LinuxFileSystemProvider base/classes |
    xargs -0 perl -0777 -pi -e 's{\x01\x00(.)((?:\(\)L)?sun/nio/fs/)Linux(FileSystemProvider)}{"\x01\x00" . chr(1 + ord $1) . "$2MacOSX$3"}gse'
  mkdir jmods
  "$jdk/jmod" $quick create --class-path base/classes --libs base/lib --cmds base/bin --config base/conf --target-platform linux-amd64 jmods/java.base.jmod
  "$jdk/jlink" $quick --module-path "jmods:$debian_jdk/jmods" --output "$macos_jdk" \
    --add-modules java.se,jdk.attach,jdk.compiler,jdk.crypto.ec,jdk.httpserver,jdk.jfr,jdk.management,jdk.net,jdk.unsupported,jdk.zipfs
  rm -r base jmods src

  # The stand-ins for macOS's native methods depend on the original libraries, so the JVM finds the symbols of both.
  cd "$macos_jdk/lib"
  for name in nio extnet; do
    mv "lib$name.so" "lib${name}_linux.so"
    "$tools/bin/patchelf" --set-soname "lib${name}_linux.so" "lib${name}_linux.so"
    gcc -shared -fPIC -I"$debian_jdk/include"{,/linux} -o "lib$name.so" "$home/sim/tests/platforms/macos.c" -Wl,--no-as-needed,-rpath,\$ORIGIN -L. "-l${name}_linux"
  done
}

use_wine() {
  export WINEPREFIX=$scratch/wine/prefix WINEDEBUG=-all WINEDLLOVERRIDES='mscoree=;mshtml=;winemenubuilder.exe='
  export WINELOADER=$tools/lib/wine/wine64 WINESERVER=$tools/lib/wine/wineserver64 LD_LIBRARY_PATH=$tools/lib/x86_64-linux-gnu
  export JAVA_HOME=Z:${windows_jdk//\//\\} LC_ALL=C.UTF-8
}

# wine PROGRAM ARGUMENT...: runs a Windows program, and waits until Wine's server has exited too.
wine() (
  use_wine
  trap '"$WINESERVER" -w' EXIT
  timeout -k 5 3600 "$WINELOADER" "$@" </dev/null 2>&1 | sed -u 's/\r//g; /^wine: Read access denied for device/d'
)

create_wine_prefix() {
  # Debian's package copies this library when it is installed, and its wineserver script names absolute paths.
  install -D -t prefix/drive_c/windows/system32 "$tools/x86_64-w64-mingw32/lib/zlib1.dll"
  ln -sf wineserver64 "$tools/lib/wine/wineserver"
  export tools scratch windows_jdk
  export -f wine use_wine
  unshare -rn bash -ec 'wine wineboot -i; wine winecfg -v win10'
}

# set_up HOST: sets up a foreign JVM and its reference.
set_up() {
  local release
  once tools unpack amd64 wine64 libwine libz-mingw-w64 libunwind8 qemu-user-static patchelf
  once debian unpack_jdk amd64
  case $1 in
    macos) once macos build_macos ;;
    arm) once arm unpack_arm ;;
    windows)
      once conda install_conda_jdk linux-64 $conda_release
      once windows install_conda_jdk win-64 $conda_release
      once wine create_wine_prefix
      ;;
    later-windows)
      for release in "${later_windows_releases[@]}"; do
        once "windows-$release" install_conda_jdk win-64 "$release"
      done
      ;;
  esac
}

# java_on HOST ARGUMENT...: runs a JVM with the class path $classpath.
java_on() {
  local options=(-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xshare:off -Dsim.cache=false) limit=(timeout -k 5 3600)
  case $1 in
    debian) "${limit[@]}" "$debian_jdk/bin/java" "${options[@]}" -cp "$classpath" "${@:2}" ;;
    conda) "${limit[@]}" "$conda_jdk/bin/java" "${options[@]}" -cp "$classpath" "${@:2}" ;;
    arm) "${limit[@]}" "$arm_jdk/bin/java" "${options[@]}" -cp "$classpath" "${@:2}" ;;
    macos) "${limit[@]}" "$macos_jdk/bin/java" "${options[@]}" '-Dos.name=Mac OS X' --patch-module "jdk.net=$scratch/macos/jdk.net" -cp "$classpath" "${@:2}" ;;
    windows) wine "$windows_jdk/bin/java.exe" "${options[@]}" -cp "Z:${classpath//:/;Z:}" "${@:2}" ;;
  esac
}
