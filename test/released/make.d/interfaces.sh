# shellcheck shell=bash
# shellcheck disable=SC2154 # make sets the shared variables
# Records what scripts, manifests and programs rely on.

# Prints every command with each name of its flags. A deeper line that starts with a flag is part of a description.
flags() { # PROGRAM [COMMAND...]
  local help below word
  help=$("$@" --help)
  below=$(sed -n '/^Commands:/,/^$/s/^  \([a-z][a-z-]*\)[ ,].*/\1/p' <<<"$help")
  [ -n "$below" ] || sed -nE '/^Examples:/q; s/^ {2,6}(-[a-zA-Z0-9-]+(, -[a-zA-Z0-9-]+)*).*/\1/p' <<<"$help" | tr -s ', ' '\n' | sort -u | sed "s/^/${*:2}\t/"
  for word in $below; do flags "$@" "$word"; done
}

record_flags() {
  flags "$REKINDLE_ROOT/hack/rekindle" >"$out/flags.tsv"
  flags "$REKINDLE_ROOT/hack/kubectl-rekindle" >"$out/plugin-flags.tsv"
}

record_resources() {
  cp -r "$REKINDLE_ROOT/config/samples" "$out/resources"
  cp -r "$REKINDLE_ROOT/config/crd" "$out/crd"
}

# Records the types that programs can name, and so none that is in one that is not public; without what every object has.
record_libraries() {
  local module last
  last=$(find "$releases" -path '*/java/ReadSnapshot.java' | sort | tail -n1)
  for module in bbolt-reader api; do
    (cd "$REKINDLE_ROOT/$module/target/classes" && find . -name '*.class' ! -name 'package-info.class' | sort | xargs "$JAVA_HOME/bin/javap" -public)
  done >"$work/types"
  awk '
    function type(  i, name) { for (i = 1; i < NF; i++) if ($i == "class" || $i == "interface") { name = $(i + 1); sub(/<.*/, "", name); return name } }
    function is_open(name) { do if (!(name in open)) return 0; while (sub(/\$[^$]*$/, "", name)); return 1 }
    NR == FNR { if (/^public .*\{$/) open[type()] = 1; next }
    /\{$/ { shown = is_open(type()) }
    shown && !/^Compiled/ && !/ (toString|hashCode|equals)\(/' "$work/types" "$work/types" >"$out/java/types.txt"
  cp "$last" "$out/java/"
  "$JAVA_HOME/bin/java" -cp "$REKINDLE_ROOT/bbolt-reader/target/classes" "$out/java/ReadSnapshot.java" "$snapshot" >"$out/java/expected.txt"
}
