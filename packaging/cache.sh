# shellcheck shell=bash
# Helps to download and build things once. Source it after hack/lib.sh.

# Creates a directory once, completely or not at all. The command gets the path to create as its last argument.
cached() { # DIRECTORY COMMAND...
  local directory=$1
  shift
  [ ! -d "$directory" ] || return 0
  make_directory "${directory%/*}" "set REKINDLE_CACHE to one"
  (
    lock "$directory.lock"
    [ ! -d "$directory" ] || exit 0
    rm -rf --one-file-system "$directory.part"
    "$@" "$directory.part"
    mv "$directory.part" "$directory"
  )
}

# Prints the Debian mirror that apt is configured with, or REKINDLE_DEBIAN_MIRROR.
debian_mirror() {
  local mirror=${REKINDLE_DEBIAN_MIRROR:-}
  # shellcheck disable=SC2016 # a field of apt
  [ -n "$mirror" ] || mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 2>/dev/null | sed -n '\,/debian/$,{p;q}') || true
  [ -n "$mirror" ] || die "apt knows no Debian mirror on this machine; set REKINDLE_DEBIAN_MIRROR (a release needs none with REKINDLE_ARCHITECTURES=amd64)"
  printf '%s' "$mirror"
}
