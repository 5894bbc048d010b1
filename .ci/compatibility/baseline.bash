# The release whose programs must keep working, and from which a cluster must upgrade.
baseline=af7453436

# extract_baseline DIR [PATHSPEC...]: copies the files of that release into a new folder.
extract_baseline() {
  git -C "$home" cat-file -e "$baseline^{commit}" 2>/dev/null ||
    fail "this clone lacks the commit $baseline, probably because it is shallow; run 'git fetch --unshallow'" 2
  # With equal versions, Maven could give the old programs the old libraries, and users could not distinguish the releases.
  [[ $(version_at "$baseline") != "$version" ]] || fail "the version is still $version, as in the baseline $baseline; raise it with .ci/release/next"
  mkdir "$1"
  git -C "$home" archive "$baseline" "${@:2}" | tar -x -C "$1"
}
