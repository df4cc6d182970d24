#!/bin/sh
# shellcheck disable=SC2050,SC2195 # the build replaces the placeholders
# Runs @PROGRAM@ with the Java runtime of this folder. REKINDLE_JAVA_OPTS adds options for Java, such as -Xmx4g.
# The variables have a prefix, because assigning to an exported one would change it for the program.

fail() {
  printf '@PROGRAM@: %s\n' "$1" >&2
  exit 10
}

# Replaces a subshell with a standard tool, even if the PATH lacks it.
tool() {
  PATH=${PATH:+$PATH:}/usr/bin:/bin
  exec "$@"
}

# Compares the first two numbers of a version such as 5.14.0-70.el9. An unreadable version is not older.
older() { # VERSION MINIMUM
  set -- "${1%%.*}" "${1#*.}" "${2%%.*}" "${2#*.}"
  [ "$1" -lt "$3" ] || { [ "$1" -eq "$3" ] && [ "${2%%[!0-9]*}" -lt "$4" ]; }
} 2>/dev/null

check_machine() { # SYSTEM KERNEL CPU
  [ $# -eq 3 ] || return 0
  [ "$1" = Linux ] || fail "this package is for Linux, not for $1. For the plugin, use a kubectl-rekindle-*.zip of the release; for rekindle, the container image rekindle/cli."
  [ "$3" = '@CPU@' ] || fail "this package is for @ARCH@ (@CPU@), but this machine is $3. Install the package for this CPU; there are amd64 and arm64."
  ! older "$2" '@KERNEL@' || fail "Linux $2 is too old. Use a machine with Linux @KERNEL@ or newer."
}

check_libc() {
  if rekindle_libc=$(tool getconf GNU_LIBC_VERSION 2>/dev/null); then
    ! older "${rekindle_libc#* }" '@GLIBC@' ||
      fail "$rekindle_libc is too old. Use a system with glibc @GLIBC@ or newer, or the container image rekindle/cli."
  elif [ -e '/lib/ld-musl-@CPU@.so.1' ]; then
    fail "this system has musl instead of glibc. Use a system with glibc @GLIBC@ or newer, or the container image rekindle/cli."
  fi
}

set -f
# shellcheck disable=SC2046 # three words
check_machine $(tool uname -srm 2>/dev/null)
check_libc

rekindle_home=$(tool readlink -f -- "$0")
rekindle_home=${rekindle_home%/*/*}
case $rekindle_home in
  *:*) fail "Java cannot run from a path with a colon. Move $rekindle_home to a path without one." ;;
esac
[ -x "$rekindle_home/runtime/bin/java" ] ||
  fail "$rekindle_home/runtime/bin/java is missing or not executable. Keep the unpacked folder together, and link to its bin/@PROGRAM@ instead of copying that file."

# A plain copy gives the files new times, and Java then ignores its AOT cache. All files were packed with the same time.
restore_times() { # FILE OTHER_FILE
  # shellcheck disable=SC3013 # POSIX has -nt since 2024
  if [ -w "$1" ] && { [ "$1" -nt "$2" ] || [ "$2" -nt "$1" ]; }; then
    (set +f && tool touch -c -d '@TIMESTAMP@' "$rekindle_home"/lib/*.jar "$rekindle_home"/lib/jars/*.jar "$1" "$2") 2>/dev/null
  fi
}
restore_times "$rekindle_home/lib/rekindle.aot" "$rekindle_home/runtime/lib/modules"

# Java reads arguments, variables and file names in the locale's encoding. Cron and systemd set no locale, and all beyond ASCII would be lost.
if [ -z "${LC_ALL:-}${LC_CTYPE:-}${LANG:-}" ] || [ "$(tool locale charmap 2>&1)" != UTF-8 ]; then
  export LC_ALL=C.UTF-8
fi

# A whole AOT cache counts as resident memory, so each command gets the smallest that has its classes. Any cache works for any command.
# A restore reuses its buffers, so it also gets a small young generation. Those of recover would be promoted from one, and fill the heap.
tune_for_command() { # ARGUMENT...
  while [ $# -gt 0 ]; do
    case "$1 ${2:-} ${3:-}" in
      'backup '* | 'keep '* | 'node '* | 'drill '* | 'recover '* | 'snapshot save '*) rekindle_cache=rekindle-backup ;;
      'restore '* | 'verify '* | 'list '* | 'log '* | 'prune '* | 'accept '* | 'copy '* | 'probe '* | 'snapshot '*://*) rekindle_cache=rekindle-store ;;
      'snapshot '* | 'archive '*) ;;
      *) shift && continue ;;
    esac
    case "$1 ${2:-}" in 'restore '* | 'snapshot restore') rekindle_young=-Xmn8m ;; esac
    return
  done
}
rekindle_cache=@PROGRAM@ rekindle_young='' rekindle_compiler=''
case "@PROGRAM@ $* " in
  'rekindle '*)
    tune_for_command "$@"
    rekindle_compiler=@$rekindle_home/lib/local.options
    [ "$rekindle_cache" = rekindle ] || rekindle_compiler=@$rekindle_home/lib/network.options
    set -- -jar "$rekindle_home/lib/@PROGRAM@.jar" "$@"
    ;;
  # Only recover gets the stores' libraries, since each search for a service opens every jar. Other commands work with them too.
  *' recover '*)
    rekindle_compiler=@$rekindle_home/lib/network.options
    set -- -cp "$rekindle_home/lib/@PROGRAM@.jar:$rekindle_home/lib/rekindle.jar" dev.rekindle.kubectl.KubectlRekindle "$@"
    ;;
  # The rest of the plugin mostly waits for the API server, and the second compiler would double its CPU time.
  *)
    rekindle_compiler=-XX:TieredStopAtLevel=1
    set -- -jar "$rekindle_home/lib/@PROGRAM@.jar" "$@"
    ;;
esac

# shellcheck disable=SC2086 # options are words
set -- ${rekindle_compiler:+"$rekindle_compiler"} $rekindle_young ${REKINDLE_JAVA_OPTS:-} "$@"

# The system's trust store is kept up to date and has the site's own CAs.
case ${JAVA_TOOL_OPTIONS:-}${JDK_JAVA_OPTIONS:-} in
  *javax.net.ssl.trustStore=*) ;;
  *)
    for rekindle_cas in /etc/pki/java/cacerts /etc/ssl/certs/java/cacerts; do
      [ ! -r "$rekindle_cas" ] || set -- -Djavax.net.ssl.trustStore="$rekindle_cas" "$@"
    done
    ;;
esac

# A runtime that has its own glibc needs that one's loader, and has no jspawnhelper.
rekindle_loader=''
if [ -e "$rekindle_home/runtime/bin/ld.so" ]; then
  rekindle_loader=$rekindle_home/runtime/bin/ld.so
  set -- -Djdk.lang.Process.launchMechanism=FORK "$@"
  # With another JVM on this path, Java would start itself again, which fails under a loader.
  case ${LD_LIBRARY_PATH:-} in *lib/server* | *lib/client*) unset LD_LIBRARY_PATH ;; esac
fi

exec ${rekindle_loader:+"$rekindle_loader"} "$rekindle_home/runtime/bin/java" "@$rekindle_home/lib/java.options" -XX:AOTCache="$rekindle_home/lib/$rekindle_cache.aot" -Drekindle.home="$rekindle_home" "$@"
