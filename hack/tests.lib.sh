# shellcheck shell=bash
# Compiles all tests and runs them: shared by test, lint, e2e, soak and secrets. Source it after lib.sh.
#
# Maven compiles, and JUnit's own console launcher runs the classes, in groups of one module each. So modules share the machine, the longest groups
# begin first, the classes of a group share their servers, and what fails in one module keeps no other from running. `mvn verify` runs the same classes,
# one module after the other.

COMPILED=$REKINDLE_ROOT/target/compiled
KNOWN_SECONDS=$REKINDLE_ROOT/hack/test.d/seconds # "wall CPU name" of the phases, and of the classes that take two seconds or more
GROUP_SECONDS=500                                # the target duration of a group
SHORT_LIVED_JVM="-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmn256m -XX:ReservedCodeCacheSize=240m -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages ${MAVEN_OPTS:-}" # Maven ends before C2 pays

# The directories of all modules, in the order of their dependencies.
modules() { sed -n 's|^ *<module>\(.*\)</module>|\1|p' "$REKINDLE_ROOT/pom.xml"; }

# What the tests run beside the tools.
need_test_programs() {
  use_jdk
  need mvn maven
  need git git
  need strace strace
  need cc build-essential
  need ip iproute2
  need ssh-keygen openssh-client
}

is_compiled() {
  # shellcheck disable=SC2046 # modules are words
  [ -n "${REKINDLE_AS_BUILT:-}" ] || { [ -e "$COMPILED" ] &&
    (cd "$REKINDLE_ROOT" && [ -z "$(find pom.xml config/policy config/*-backup $(modules | sed 's|.*|&/pom.xml &/src|') -newer "$COMPILED" -print -quit)" ]); }
}

# Compiles and packages every changed module. A module that fails, and each that depends on it, has no class path afterwards. REKINDLE_AS_BUILT=1 skips
# this, since tests may be running.
compile_tests() {
  ! is_compiled || return 0
  local module log=$REKINDLE_ROOT/target/compile.log started=$SECONDS
  mkdir -p "$REKINDLE_ROOT/target"
  for module in $(modules); do rm -f "$REKINDLE_ROOT/$module/target/test.classpath"; done
  rm -f "$COMPILED"
  touch "$COMPILED.begun"
  say "compiling all modules; Maven's output is in ${log#"$REKINDLE_ROOT/"}"
  # The SBOMs are for hack/images, which must not run Maven while tests run.
  if ! MAVEN_OPTS=$SHORT_LIVED_JVM mvn_here -B --fail-at-end package dependency:build-classpath org.cyclonedx:cyclonedx-maven-plugin:makeBom -DskipTests \
    -Dmdep.outputFile=target/test.classpath >"$log" 2>&1; then
    grep -E '^\[WARNING\].*\.java|^\[ERROR\]|SKIPPED$' "$log" | awk 'NR <= 60' >&2
    return 1
  fi
  mv "$COMPILED.begun" "$COMPILED"
  say "compiled in $((SECONDS - started)) s"
}

compiled_modules() {
  local module
  for module in $(modules); do [ ! -e "$REKINDLE_ROOT/$module/target/test.classpath" ] || echo "$module"; done
}

# Two groups for each core, since most of a test is waiting, as far as there is memory for them and their servers.
groups_at_once() {
  local cores memory
  cores=$(getconf _NPROCESSORS_ONLN)
  memory=$(awk '/^MemAvailable/ { print int($2 / 2500000) }' /proc/meminfo 2>/dev/null || echo 4)
  echo $((cores * 2 < memory ? cores * 2 : memory > 1 ? memory : 1))
}

# Prints "seconds module class" for the test classes of these modules, or of all that were compiled.
test_classes() { # [MODULE...]
  local module sources
  # shellcheck disable=SC2046 # modules are words
  [ $# -gt 0 ] || set -- $(compiled_modules)
  for module; do
    sources=$REKINDLE_ROOT/$module/src/test/java
    [ -d "$sources" ] || continue
    find "$sources" -name '*Test.java' -o -name '*IT.java' | sed "s|^$sources/||; s|/|.|g; s|\.java$||" | sort |
      awk -v module="$module" 'FILENAME != "-" { known[$3] = $1; next } { print ($1 in known ? known[$1] : 1), module, $1 }' "$KNOWN_SECONDS" -
  done
}

# Prints a word, and if it is a module, the patterns of its tests in other modules.
tests_of() { awk -v word="$1" 'BEGIN { print word } $1 == word { for (i = 2; i <= NF; i++) print $i }' "$REKINDLE_ROOT/hack/test.d/modules"; }

# Filters the classes on stdin by module, or by class name with wildcards and an optional #method.
asked_for() { # [WORD...]
  local seconds module class word name
  [ $# -gt 0 ] || { cat; return; }
  while read -r seconds module class; do
    for word in "$@"; do
      name=${word%%#*}
      # shellcheck disable=SC2053 # a name is a pattern
      if [ "$name" = "$module" ] || [[ ${class##*.} == $name ]] || [[ $class == $name ]]; then
        echo "$seconds $module $class${word#"$name"}"
        [ "$word" != "$name" ] || break # another word may name another method
      fi
    done
  done
}

# Filters the classes on stdin by a text in their bytes, such as a tag, to save a JVM for each of the others.
that_contain() { # PATTERN
  local seconds module class file
  while read -r seconds module class; do
    file=${class%%#*}
    file=$REKINDLE_ROOT/$module/target/test-classes/${file//.//}
    ! grep -qsE "$1" "$file".class "$file"'$'*.class || echo "$seconds $module $class"
  done
}

# Prints the groups on stdin that have not finished yet, and records all in `plan`.
still_open() { # DIRECTORY
  local line name
  mkdir -p "$1"
  while read -r line; do
    name=$(echo "$line" | cut -d' ' -f2)
    grep -qsF " $name " "$1/plan" || echo "$line" >>"$1/plan"
    [ -e "$1/$name/exit" ] || echo "$line"
  done
}

# Splits the classes on stdin into groups of one module and similar duration, longest first: "seconds name module class...".
deal() {
  sort -k2,2 -k1,1nr | awk -v wanted="$GROUP_SECONDS" '
    function flush(  groups, i, g, least, name, sum, classes) {
      if (n == 0) return
      groups = int(total / wanted) + 1
      for (i = 1; i <= n; i++) {
        least = 1
        for (g = 2; g <= groups; g++) if (sum[g] < sum[least]) least = g
        sum[least] += seconds[i]
        classes[least] = classes[least] " " class[i]
      }
      name = module
      gsub("/", "-", name)
      for (g = 1; g <= groups; g++) if (classes[g] != "") print sum[g], name "-" g, module classes[g]
      n = total = 0
    }
    $2 != module { flush(); module = $2 }
    { seconds[++n] = $1; class[n] = $3; total += $1 }
    END { flush() }' | sort -k1,1nr
}

# Makes each class on stdin a group of its own, in the same form.
one_by_one() { sort -k1,1nr | awk '{ name = $3; sub(/.*\./, "", name); gsub("[#*]", "-", name); print $1, name, $2, $3 }'; }

# Runs a group, and leaves its exit code in `exit`. What JUnit or Maven says is in `said`, what the tests print in `printed`. A plan may name a
# function run_* in place of a module.
run_group() { # DIRECTORY MODULE CLASS... -- JUNIT_OPTION...
  local group=$1 status=0 started=$SECONDS
  rm -rf "$group"
  mkdir -p "$group"
  (
    phase "${group##*/}"
    # Some tests run the scripts, whose phases are not those of this run.
    unset REKINDLE_PHASES
    case $2 in run_*) "$2" "$group" ;; *) run_junit "$@" ;; esac
  ) >"$group/said" 2>&1 </dev/null || status=$?
  echo $((SECONDS - started)) >"$group/took"
  # The time was up, so the next run repeats this group.
  [ "$status" -eq 124 ] && [ -n "${UNTIL:-}" ] || echo "$status" >"$group/exit"
}

run_junit() { # DIRECTORY MODULE CLASS... -- JUNIT_OPTION...
  local group=$1 module=$2 classes=() methods=() some='' class java
  shift 2
  while [ "$1" != -- ]; do
    class=${1%%#*}
    classes+=("--select-class=$class")
    case $1 in
      *'#'*) some=1 methods+=("--include-methodname=${class//./\\.}#${1#*#}") ;;
      *) methods+=("--include-methodname=${class//./\\.}[#\$].*") ;;
    esac
    shift
  done
  shift
  [ -n "$some" ] || methods=()
  cd "$REKINDLE_ROOT/$module" || return
  read -r -a java <<<"$(pom_property tests.jvm) $(sed -n 's|.*<tests.java>\(.*\)</tests.java>.*|\1|p' pom.xml) ${TESTS_JAVA:-}"
  timeout --foreground --kill-after=30 "${TESTS_LIMIT:-45m}" "$JAVA_HOME/bin/java" "${java[@]}" ${TESTS_AGENT:+"$TESTS_AGENT"} -Dtests.costs="$group/costs" \
    -Dtests.inventory="$group/inventory" -cp "$PWD/target/test-classes:$PWD/target/classes:$(cat target/test.classpath)" \
    org.junit.platform.console.ConsoleLauncher execute --disable-banner --disable-ansi-colors --details=none --reports-dir="$group" \
    --redirect-stdout="$group/printed" --redirect-stderr="$group/printed.errors" --include-classname='.*' \
    --config=junit.jupiter.execution.timeout.default="${TESTS_TIMEOUT:-10 m}" --config=junit.jupiter.execution.timeout.threaddump.enabled=true \
    "${classes[@]}" "${methods[@]}" "$@"
}

# Runs the groups of a plan in parallel, and stops at UNTIL (epoch seconds). Do not call it in a pipe: end_groups finds the groups among the script's jobs.
# shellcheck disable=SC2094 # await_one only reads the plan
run_groups() { # PLAN RESULTS AT_ONCE JUNIT_OPTION...
  local plan=$1 results=$2 at_once=$3 name module classes pids=()
  shift 3
  left_groups=$(wc -l <"$plan")
  set -m # a process group for each, and Ctrl-C for this script alone
  while read -r _ name module classes <&3; do
    while [ ${#pids[@]} -ge "$at_once" ]; do await_one "$results" "$plan"; done
    [ "$(date +%s)" -lt "${UNTIL:-9999999999}" ] || break
    [ -z "${UNTIL:-}" ] || TESTS_LIMIT=$((UNTIL - $(date +%s) + 1)) # timeout treats 0 seconds as no limit
    # shellcheck disable=SC2086 # names are words
    run_group "$results/$name" "$module" $classes -- "$@" &
    pids+=($!)
  done 3<"$plan"
  while [ ${#pids[@]} -gt 0 ]; do await_one "$results" "$plan"; done
  set +m
}

# Waits until at least one of run_groups' groups has ended.
await_one() { # RESULTS PLAN
  local pid alive=()
  wait -n "${pids[@]}" || true
  for pid in "${pids[@]}"; do ! kill -0 "$pid" 2>/dev/null || alive+=("$pid"); done
  pids=("${alive[@]}")
  say_what_ended "$@"
}

# Stops the script's background jobs and their children.
end_groups() {
  local pid
  for pid in $(jobs -p); do kill -- "-$pid" 2>/dev/null || kill "$pid" 2>/dev/null || true; done
  wait 2>/dev/null || true
}

say_what_ended() { # RESULTS PLAN
  local name group tests failed skipped said
  while read -r _ name _; do
    group=$1/$name
    [ -e "$group/exit" ] && [ ! -e "$group/counted" ] || continue
    left_groups=$((left_groups - 1))
    read -r tests failed skipped < <(count "$group")
    echo "$tests $failed $skipped" >"$group/counted"
    said="$name: $(cat "$group/took") s"
    [ "$tests" -eq 0 ] || said="$said, $tests tests"
    [ "$failed" -eq 0 ] || said="$said, $failed FAILED"
    [ "$left_groups" -eq 0 ] || said="$said; groups left: $left_groups"
    say "$(date +%T) $said"
    # Prints the failures that JUnit or Maven reports. awk reads to the end, because head would break the pipe and end the run.
    [ "$failed" -eq 0 ] || sed -n '/^Failures (/,/^Test run finished/p; /^\[ERROR\]/p' "$group/said" | awk 'NR <= 100' >&2
    [ "$failed" -eq 0 ] || [ -n "$(find "$group" -name 'TEST-*.xml' -print -quit)" ] || tail -n 60 "$group/said" >&2
  done <"$2"
}

# Prints "tests failed skipped" for a directory of JUnit reports. A crashed JVM counts as one failed test.
count() { # DIRECTORY
  find "$1" -name exit | while read -r ended; do
    reports=$(find "$(dirname "$ended")" -maxdepth 1 -name 'TEST-*.xml')
    # shellcheck disable=SC2086 # names without blanks
    [ -z "$reports" ] || grep -ho '<testsuite [^>]*' $reports
    case $(cat "$ended") in 0) ;; 1) [ -n "$reports" ] ;; *) false ;; esac || echo '<testsuite tests="1" errors="1"'
  done | awk '
    function of(name) { return match($0, " " name "=\"[0-9]+\"") ? substr($0, RSTART + length(name) + 3, RLENGTH - length(name) - 4) : 0 }
    { tests += of("tests"); failed += of("failures") + of("errors"); skipped += of("skipped") }
    END { print tests + 0, failed + 0, skipped + 0 }'
}

# The classes in which something failed, each once.
failed_classes() { # DIRECTORY
  find "$1" -name 'TEST-*.xml' -exec awk '
    /<testcase / { class = $0; sub(/.* classname="/, "", class); sub(/["$].*/, "", class) }
    /<(failure|error)[ >]/ { print class }' {} + | sed 's/.*\.//' | sort -u
  find "$1" -name exit | while read -r ended; do
    case $(cat "$ended") in 0 | 1) ;; *) basename "$(dirname "$ended")" ;; esac
  done
}
