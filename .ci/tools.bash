# Shared by the scripts that need a program from conda-forge.

# need PROGRAM...: installs the programs that are not on the PATH into a folder below $work, and adds that folder to the PATH.
need() {
  local program missing=()
  for program; do
    command -v "$program" >/dev/null || missing+=("$program")
  done
  ((${#missing[@]})) || return 0
  command -v micromamba >/dev/null || { echo "${0##*.ci/}: ${missing[*]} not found; install it, or micromamba, which provides it" >&2 && exit 2; }
  micromamba create -y -q -p "${work:?}/tools" -c conda-forge --override-channels "${missing[@]}" >"$work/tools.log" 2>&1 </dev/null ||
    { cat "$work/tools.log" >&2 && exit 2; }
  PATH=$PATH:$work/tools/bin
}
