# shellcheck shell=bash
# Source it after hack/lib.sh.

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
