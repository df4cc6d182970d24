# shellcheck shell=bash
# Shared by all scripts. Source it; do not run it.
#
# A script first checks its prerequisites, with use_jdk, need, need_tools and need_script. Then it calls begin_work, and only then does anything that takes long.
set -euo pipefail

# A systemd service has no HOME, so it comes from the user database.
[ -n "${HOME:-}" ] || { unset HOME; HOME=~; export HOME; }
REKINDLE_ROOT=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
REKINDLE_CACHE=${REKINDLE_CACHE:-${XDG_CACHE_HOME:-$HOME/.cache}/rekindle}
export REKINDLE_CACHE
# Debian leaves these out of a user's PATH, and with them chroot and ip.
[[ :$PATH: == *:/usr/sbin:* ]] || PATH=$PATH:/usr/sbin:/sbin
# REKINDLE_CHECK_ONLY=1 ends a script after its checks. What it runs in order to check does not inherit that.
CHECK_ONLY=${REKINDLE_CHECK_ONLY:-} WORK_BEGUN='' NEEDED_TOOLS=''
# shellcheck disable=SC2034 # the scripts of tests write their results there, but not the scripts that their tests run
GIVEN_RESULTS=${REKINDLE_RESULTS:-}
unset REKINDLE_CHECK_ONLY REKINDLE_RESULTS

# Prints one line on stderr, so that a script's stdout stays its result.
say() { printf '%s\n' "$*" >&2; }

die() {
  say "$(basename "$0"): $*"
  exit 1
}

# Creates a directory, or fails with the next step.
make_directory() { # DIRECTORY WHAT_TO_DO
  { mkdir -p "$1" && [ -w "$1" ]; } 2>/dev/null || die "$1 is no directory that $(id -un) can write to; $2"
}

# Serializes concurrent runs. The kernel releases the lock on exit. Background processes must not inherit it: 9>&-
lock() { # FILE
  command -v flock >/dev/null || return 0
  exec 9>"$1"
  flock --nonblock 9 || { say "$(basename "$0"): waiting for another one to end"; flock 9; }
}

# Records the wall and CPU time of the subshell that calls it, for the table of hack/test: ( phase NAME; ... )
phase() { # NAME
  [ -n "${REKINDLE_PHASES:-}" ] || return 0
  # shellcheck disable=SC2034 # the trap reads it
  PHASE_FILE=$REKINDLE_PHASES/$1 PHASE_STARTED=$SECONDS
  : >"$PHASE_FILE"
  trap '{ echo $((SECONDS - PHASE_STARTED)); LC_ALL=C times; } >"$PHASE_FILE"' EXIT
}

java_major() { # JAVA_HOME -> major version, empty when there is no java there
  [ -x "$1/bin/javac" ] || return 0
  sed -n 's/^JAVA_VERSION="\([0-9]*\).*/\1/p' "$1/release" 2>/dev/null
}

# Exports JAVA_HOME of a JDK 25 or newer: the one that is set, the one on PATH, or one where Debian, macOS and SDKMAN put theirs.
use_jdk() {
  local home major on_path
  on_path=$(command -v javac || true)
  [ -z "$on_path" ] || on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")")
  for home in "${JAVA_HOME:-}" "$on_path" /usr/lib/jvm/* {,"$HOME"}/Library/Java/JavaVirtualMachines/*/Contents/Home \
    {/opt/homebrew,/usr/local}/opt/openjdk*/libexec/openjdk.jdk/Contents/Home "$HOME"/.sdkman/candidates/java/*; do
    [ -n "$home" ] || continue
    major=$(java_major "$home")
    if [ -n "$major" ] && [ "$major" -ge 25 ]; then
      export JAVA_HOME=$home
      return
    fi
  done
  die "no JDK 25 found; install one (Debian: apt-get install temurin-25-jdk or openjdk-25-jdk-headless) or set JAVA_HOME to it"
}

# Maven reads MAVEN_ARGS itself since 3.9.
# shellcheck disable=SC2086 # options are words
mvn_here() { (cd "$REKINDLE_ROOT" && env -u MAVEN_ARGS mvn ${MAVEN_ARGS:-} "$@"); }

# Makes sure that a command exists.
need() { # COMMAND PACKAGE [ALTERNATIVE]
  require_checking "$1"
  command -v "$1" >/dev/null || need_package "$@"
}

# As root on Debian this installs the package of something that is missing. Elsewhere it asks for it.
need_package() { # WHAT PACKAGE [ALTERNATIVE]
  if [ "$(id -u)" -eq 0 ] && command -v apt-get >/dev/null; then
    say "installing $2"
    { apt-get update -qq && DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$2"; } >/dev/null ||
      die "could not install $2; see above${3:+, or $3}"
  else
    die "$1 is missing; install it (Debian: apt-get install $2)${3:+, or $3}"
  fi
}

# Runs the checks of a script that this one runs later.
need_script() { # PATH [ARGUMENT...]
  require_checking "$1"
  REKINDLE_CHECK_ONLY=1 "$REKINDLE_ROOT/$1" "${@:2}" </dev/null || exit
}

# Makes sure that these tools of hack/tools can be built. begin_work builds them.
need_tools() { # NAME...
  need_script hack/tools "$@"
  NEEDED_TOOLS="$NEEDED_TOOLS $*"
}

# A late check fails on every machine, and not only on one that lacks the prerequisite.
require_checking() { [ -z "$WORK_BEGUN" ] || die "$1 is checked too late; check it before begin_work"; } # WHAT

# Ends the checks, and builds the tools.
begin_work() {
  [ -z "$CHECK_ONLY" ] || exit 0
  WORK_BEGUN=1
  # shellcheck disable=SC2086 # names are words
  [ -z "$NEEDED_TOOLS" ] || "$REKINDLE_ROOT/hack/tools" $NEEDED_TOOLS >&2 || die "the tools did not build; see above"
}

# Prints the directory of a tool, and builds it unless begin_work has. Scripts have no other way to that directory.
tool() { # NAME
  [[ -n $WORK_BEGUN && "$NEEDED_TOOLS " == *" $1 "* ]] || "$REKINDLE_ROOT/hack/tools" "$1" >&2 || die "$1 did not build; see above"
  "$REKINDLE_ROOT/hack/tools" --print "$1"
}

tool_version() { "$REKINDLE_ROOT/hack/tools" --list | awk -v name="$1" '$1 == name { print $2 }'; } # NAME

# Succeeds if hack/images can build here. Otherwise it prints the reason.
images_can_be_built() {
  local as_root=() switch=kernel.apparmor_restrict_unprivileged_userns
  [ "$(uname -s)" = Linux ] || { echo "images are built on Linux only"; return 1; }
  [ "$(id -u)" -eq 0 ] || as_root=(--user --map-user=0 --map-group=0 --keep-caps)
  ! unshare ${as_root[@]+"${as_root[@]}"} --mount sh -c 'mount --rbind /dev /dev && chroot / true' 2>/dev/null || return 0
  if [ ${#as_root[@]} -eq 0 ]; then
    echo "images are built in a mount namespace, which root may not create here; give this container the privileges"
  elif [ "$(sysctl -n "$switch" 2>/dev/null)" = 1 ]; then
    echo "images are built in a user namespace, which AppArmor restricts here; run this as root, or first: sudo sysctl $switch=0"
  else
    echo "images are built in a user namespace, which is refused here; run this as root"
  fi
  return 1
}

# Whether a cluster's node can have cgroups of its own: with version 2 not where processes sit in the topmost one, as in a container.
cgroups_can_be_made() {
  local at=/sys/fs/cgroup controller
  [ -w "$at" ] || return 1
  [ -e "$at/cgroup.controllers" ] || return 0
  for controller in cpu cpuset memory pids; do
    grep -qw "$controller" "$at/cgroup.subtree_control" || { echo "+$controller" >"$at/cgroup.subtree_control"; } 2>/dev/null || return 1
  done
}

# Whether containerd's file systems can be mounted here.
overlays_can_be_mounted() {
  unshare --fork --pid --mount --net sh -ec '
    mount -t tmpfs none /mnt
    mkdir /mnt/lower /mnt/upper /mnt/work /mnt/all
    mount -t overlay -o lowerdir=/mnt/lower,upperdir=/mnt/upper,workdir=/mnt/work none /mnt/all' 2>/dev/null
}

# Prints the cluster's driver: kind if Docker runs, or else the local one, which needs root. If neither works, it prints the reason and fails.
cluster_driver() {
  if docker info >/dev/null 2>&1; then
    echo kind
  elif [ "$(uname -s)" != Linux ]; then
    echo "Docker does not run"
    return 1
  elif [ "$(id -u)" -ne 0 ]; then
    echo "Docker does not run, and without it root is needed"
    return 1
  elif ! overlays_can_be_mounted || ! cgroups_can_be_made; then
    echo "Docker does not run, and root in this container cannot create namespaces, mounts or cgroups"
    return 1
  else
    echo local
  fi
}

# Succeeds if no source of these modules, and no source directory, is newer than a file.
older_than() { # FILE MODULE...
  local file=$1 module paths=("$REKINDLE_ROOT/pom.xml")
  shift
  [ -e "$file" ] || return 1
  for module in "$@"; do
    paths+=("$REKINDLE_ROOT/$module/pom.xml" "$REKINDLE_ROOT/$module/src/main")
    [ "$module" != controller ] || paths+=("$REKINDLE_ROOT"/config/{policy,final-backup,upgrade-backup})
  done
  [ -z "$(find "${paths[@]}" -newer "$file" -print -quit)" ]
}

jar_of() { # MODULE
  local jars=("$REKINDLE_ROOT/$1/target/rekindle-$1"-*.jar)
  printf '%s' "${jars[0]}"
}

pom_property() { sed -n "s|.*<$1>\(.*\)</$1>.*|\1|p" "$REKINDLE_ROOT/pom.xml" | head -n 1; } # NAME

project_version() { pom_property revision; }
