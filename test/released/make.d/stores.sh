# shellcheck shell=bash
# shellcheck disable=SC2154 # make sets the shared variables
# Records what a plain etcd leaves: backups, answers, a restored member and a change log.

ctl() { "$etcd/etcdctl" --endpoints "$endpoint" "$@"; }

# Starts an etcd with keys, a deletion and a compaction.
start_etcd() {
  local peer i
  endpoint=http://127.0.0.1:$(free_port)
  peer=http://127.0.0.1:$(free_port)
  "$etcd/etcd" --data-dir "$work/etcd" --name m --listen-client-urls "$endpoint" --advertise-client-urls "$endpoint" --listen-peer-urls "$peer" \
    --initial-advertise-peer-urls "$peer" --initial-cluster "m=$peer" >"$work/log" 2>&1 &
  pid=$!
  until ctl endpoint health >/dev/null 2>&1; do
    kill -0 "$pid" 2>/dev/null || { cat "$work/log" >&2; die "etcd ended"; }
    sleep 0.2
  done
  for i in $(seq 60); do ctl put "key$i" "value $i" >/dev/null; done
  ctl del key7 >/dev/null
  ctl compact 30 >/dev/null
}

# Records one backup of each kind, and every key that all of them hold.
record_backups() {
  store=file://$out/store/
  rk backup -o json --endpoints "$endpoint" --to "$store" --name plain >"$out/answers/backup.json"
  rk backup --endpoints "$endpoint" --to "$store" --name gzip --compress >/dev/null
  rk backup --endpoints "$endpoint" --to "$store" --name encrypted "${encrypted[@]}" >/dev/null
  rk backup --endpoints "$endpoint" --to "$store" --name both --compress "${encrypted[@]}" --sign-key "$keys/signing.key" >/dev/null
  ctl get '' --prefix -w json >"$out/keys.json"
  snapshot=$(find "$out/store" -name 'plain*.db')
}

answer() { # NAME COMMAND...
  local name=$1
  shift
  rk "$@" -o json >"$out/answers/$name.json"
}

# JsonOutputIT runs the same commands.
record_answers() {
  answer list list "$store"
  answer verify verify --deep --decrypt-key "$keys/operator.key" "$store"
  answer status snapshot status "$snapshot"
  answer hashkv snapshot hashkv "$snapshot"
  answer snapshot-verify snapshot verify "$snapshot"
  answer ls snapshot ls "$snapshot"
  answer get snapshot get "$snapshot" key1
  answer history snapshot history "$snapshot" key7
  answer prune prune "$store" --keep-last 1 --dry-run --candidates "$work/none.json"
  rk prune "$store" --keep-last 1 --min-age 1s --candidates "$out/candidates.json" >/dev/null
}

# Records a member that was restored twice: with a receipt, and with an archive that has one.
record_member() {
  local restore=(--from "file://$snapshot" --data-dir "$work/data" --name m --initial-cluster m=http://127.0.0.1:2380
    --initial-advertise-peer-urls http://127.0.0.1:2380)
  answer restore restore "${restore[@]}" --restore-id first
  rk restore "${restore[@]}" --restore-id second --initial-cluster-token again --existing-data archive >/dev/null
  tar -C "$work" --sparse -czf "$out/data-directory.tar.gz" data
  sed -i "s#$out#RELEASED#g; s#$work#WORK#g" "$out"/answers/*.json
}

has_pin() { ls "$out"/continuous/change_log/bases/*.pin; }
is_logged() { rk log "file://$out/continuous/" --decrypt-key "$keys/operator.key" | grep leased; }

# Records a change log in every encoding at once, and the keys at its end.
record_change_log() {
  mkdir "$out"/{continuous,continuous-later}
  start_keep --continuous --endpoints "$endpoint" --to "file://$out/continuous/" --compress "${encrypted[@]}" --sign-key "$keys/signing.key"
  await "the recording" grep -q 'recording every change' "$work/keep.log"
  await "the pin" has_pin
  ctl put key1 changed >/dev/null
  ctl del --prefix key2 >/dev/null
  ctl put leased value --lease "$(ctl lease grant 3600 | cut -d' ' -f2)" >/dev/null
  ctl get '' --prefix -w json >"$out/continuous-keys.json"
  await "the last change" is_logged
  stop_keep
  rk log "file://$out/continuous/" --decrypt-key "$keys/operator.key" -o json | sed "s#$out#RELEASED#g" >"$out/continuous-log.json"
  # Beside this backup, only the pin keeps the base. It is stored apart, because a restore from it would replay nothing.
  rk backup --endpoints "$endpoint" --to "file://$out/continuous-later/" --compress >/dev/null
}
