# The release whose programs must keep working, and from which a cluster must upgrade.
baseline=9b9f9262d

# extract_baseline DIR [PATHSPEC...]: copies the files of that release into a new folder.
extract_baseline() {
  git -C "$home" cat-file -e "$baseline^{commit}" 2>/dev/null ||
    fail "this clone lacks the commit $baseline, probably because it is shallow; run 'git fetch --unshallow'" 2
  mkdir "$1"
  git -C "$home" archive "$baseline" "${@:2}" | tar -x -C "$1"
}
