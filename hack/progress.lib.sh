# shellcheck shell=bash
# Reports the progress and the timings of hack/test. Source it after tests.lib.sh.
#
# A step is a phase (see `phase` in lib.sh) or a test class. RESULTS/steps lists those of this run, and KNOWN_SECONDS has the CPU time of each in an earlier run.

PROGRESS_INTERVAL=${REKINDLE_PROGRESS_INTERVAL:-45}

# Prints the CPU seconds that the whole machine has used. It prints nothing outside Linux.
machine_cpu_seconds() { awk '/^cpu / { print int(($2 + $3 + $4 + $7 + $8) / 100) }' /proc/stat 2>/dev/null || true; }

# Prints "wall CPU name" for each phase that has ended, the first to end first.
ended_phases() {
  local name
  # shellcheck disable=SC2045 # the names are words, and only ls sorts by time everywhere
  for name in $(ls -tr "$REKINDLE_PHASES"); do
    # Below the wall time, `times` has written "1m2.500s 0m0.100s" for the shell and for its children.
    awk -F '[ms] ?' -v name="$name" 'NR == 1 { wall = $1; next } { cpu += 60 * ($1 + $3) + $2 + $4 } END { if (NR == 3) printf "%d %d %s\n", wall, cpu + 0.5, name }' \
      "$REKINDLE_PHASES/$name"
  done
}

# Prints "wall CPU name" for each step that has ended.
ended_steps() { # RESULTS
  ended_phases
  find "$1" -name costs -exec cat {} +
}

running_phases() { find "$REKINDLE_PHASES" -type f -empty | sed 's|.*/||' | sort; }

# Prints the known CPU seconds of the work that is done, and of all. A running phase counts by the share of its known wall time that has passed.
known_work() { # RESULTS
  local name classes now
  now=$(date +%s)
  {
    for name in $(running_phases); do echo "$name $((now - $(date -r "$REKINDLE_PHASES/$name" +%s)))"; done
    ended_steps "$1" | cut -d' ' -f3
    # A class never ends if the tier has none of its tests.
    while read -r _ name _ classes; do [ ! -e "$1/$name/exit" ] || tr ' ' '\n' <<<"$classes"; done <"$1/plan"
  } | awk -v known="$KNOWN_SECONDS" '
    FILENAME == known { wall[$3] = $1; cost[$3] = $2; next }
    FILENAME == "-" { share[$1] = NF == 1 ? 1 : $2 < 0.9 * wall[$1] ? $2 / wall[$1] : 0.9; next }
    { seconds = $1 in cost ? cost[$1] : 0.5; all += seconds; done += seconds * share[$1] }
    END { print int(done), int(all) + 1 }' "$KNOWN_SECONDS" - "$1/steps"
}

# Prints the seconds that the rest takes at the pace so far. The run is bound by CPU, so the first minutes assume that every core works.
seconds_left() { # DONE ALL ELAPSED CORES
  local prior=300
  echo $((($2 - $1) * ($3 + prior) / ($1 + prior * $4)))
}

# Prints a line at each interval until the script ends.
report_progress() { # RESULTS
  local ended all left started=$SECONDS cores
  cores=$(getconf _NPROCESSORS_ONLN)
  while sleep "$PROGRESS_INTERVAL" >/dev/null 2>&1 && kill -0 $$ 2>/dev/null; do
    read -r ended all < <(known_work "$1")
    left=$(seconds_left "$ended" "$all" $((SECONDS - started)) "$cores")
    say "$(date +%T) $((100 * ended / all))% done, about $((left < 60 ? 1 : (left + 30) / 60)) min left; running: $(running_phases | paste -sd' ' -)"
  done
}

print_phases() { # WALL CPU_AT_START
  local cpu
  cpu=$(machine_cpu_seconds)
  ended_phases | awk -v wall="$1" -v cpu="${cpu:+$((cpu - $2))}" '
    function row(name, a, b) { printf "%-36s %7s %7s\n", name, a, b }
    BEGIN { row("phase", "wall s", "CPU s") }
    { row($3, $1, $2); sum += $2 }
    END {
      if (cpu > sum) row("other processes, such as the node", "", cpu - sum)
      row("all, side by side", wall, cpu > sum ? cpu : sum)
    }' >&2
}

# Prints KNOWN_SECONDS with the figures of this run's steps.
new_known_seconds() { # RESULTS
  ended_steps "$1" | awk 'NF == 1 { step[$1] } NF == 3 && (FILENAME != "-" || $3 in step && $1 >= 2) { line[$3] = $0 } END { for (name in line) print line[name] }' \
    "$1/steps" "$KNOWN_SECONDS" - | sort -k3
}
