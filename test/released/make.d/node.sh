# shellcheck shell=bash
# shellcheck disable=SC2154 # make sets the shared variables
# Records what a control-plane node leaves. The node is a directory as kubespray sets it up, with a real etcd.

# The members' data has this address, so NodeIT uses it too. No other test does.
NODE_ADDRESS=127.0.83.1
NODE_TLS=/etc/ssl/etcd/ssl

on_node() { PATH=$node/bin:$PATH rk "$@" --node-root "$node"; }

node_ctl() {
  "$etcd/etcdctl" --endpoints "https://$NODE_ADDRESS:12379" --cacert "$node$NODE_TLS/ca.crt" --cert "$node$NODE_TLS/member.crt" \
    --key "$node$NODE_TLS/member.key" "$@" >/dev/null
}

start_node() {
  local tls=$node$NODE_TLS
  mkdir -p "$tls" "$node"/{bin,etc/kubernetes,usr/local/bin}
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 36500 -subj /CN=node1 -addext "subjectAltName=IP:$NODE_ADDRESS" \
    -keyout "$tls/member.key" -out "$tls/member.crt" 2>"$work/openssl.log" || die "openssl failed: $(cat "$work/openssl.log")"
  cp "$tls/member.crt" "$tls/ca.crt"
  ln -s ../ssl/etcd/ssl/ca.crt "$node/etc/kubernetes/etcd-ca.crt"
  echo node1 >"$node/etc/hostname"
  printf 'ETCD_%s\n' NAME=node1 DATA_DIR=/var/lib/etcd "INITIAL_CLUSTER=node1=https://$NODE_ADDRESS:12380" HEARTBEAT_INTERVAL=20 ELECTION_TIMEOUT=200 \
    {ADVERTISE,LISTEN}"_CLIENT_URLS=https://$NODE_ADDRESS:12379" {INITIAL_ADVERTISE,LISTEN}"_PEER_URLS=https://$NODE_ADDRESS:12380" \
    {,PEER_}"TRUSTED_CA_FILE=$NODE_TLS/ca.crt" {,PEER_}"CERT_FILE=$NODE_TLS/member.crt" {,PEER_}"KEY_FILE=$NODE_TLS/member.key" >"$node/etc/etcd.env"
  ln -s "$etcd/etcd" "$node/usr/local/bin/etcd"
  echo '#!/usr/bin/env bash' | cat - "$REKINDLE_ROOT/test/released/make.d/systemctl.sh" >"$node/bin/systemctl"
  chmod +x "$node/bin/systemctl"
  "$node/bin/systemctl" start etcd
  await "the node's etcd" node_ctl put /keys/backed-up x
  node_ctl put /registry/secrets/a/b k8s:enc:aescbc:v1:first:x
}

stop_node() { [ ! -x "$node/bin/systemctl" ] || "$node/bin/systemctl" stop etcd; }

# Records an encrypted backup with the node's files, and the recovery file that leads to it.
record_control_plane() {
  mkdir "$work/control-plane"
  on_node backup --control-plane --include /etc/hostname --to "file://$work/control-plane/" --compress "${encrypted[@]}" --sign-key "$keys/signing.key" >/dev/null
  rk key recovery "$work/cluster.recovery" --location "file://$work/control-plane/" --decrypt-key "$keys/escrow.key" --verify-key "$keys/signing.pub" >/dev/null
  cp -r "$work/control-plane" "$work/cluster.recovery" "$out"
}

drill() { # passed|failed
  start_keep --control-plane --node-root "$node" --schedule @yearly --drill '* * * * *' --expect-key /keys/backed-up --sign-key "$keys/signing.key"
  await "a drill that has $1" grep -q "the drill $1" "$work/keep.log"
  stop_keep
}

# Records the node's own backups after two drills. The second finds a damaged backup, and marks it as suspect.
record_drills() {
  local damaged
  on_node backup --control-plane --name intact --sign-key "$keys/signing.key" >/dev/null
  drill passed
  node_ctl put /keys/before-first-restore x
  on_node backup --control-plane --name damaged --sign-key "$keys/signing.key" >/dev/null
  damaged=$(find "$node/var/lib/rekindle" -name 'damaged-*.db')
  # A failing disk changes neither size nor time.
  touch -r "$damaged" "$work/time"
  printf damage | dd of="$damaged" bs=1 seek=10000 conv=notrunc status=none
  touch -r "$work/time" "$damaged"
  # The next drill is due in the next minute.
  sleep $((60 - $(date +%-S)))
  drill failed
  mv "$node/var/lib/rekindle" "$out/drilled"
}

# Records the node after a restore that has ended, and a second one that could not start etcd.
record_node_restores() {
  local restore=(node restore --recovery-file "$work/cluster.recovery" --latest --yes --roll-back --timeout 1m)
  on_node "${restore[@]}" >"$work/restore.log" 2>&1 || die "the node's restore failed: $(cat "$work/restore.log")"
  node_ctl put /keys/before-second-restore x
  rm "$node/usr/local/bin/etcd"
  on_node "${restore[@]}" >"$work/restore.log" 2>&1 || true
  grep -q REPLACED "$node/var/lib/rekindle-node/journal-2.json" || die "the second restore did not end at etcd's start: $(cat "$work/restore.log")"
  # etcd allocates 64 MB for each WAL file.
  mkdir "$work/sparse"
  cp -a --sparse=always "$node/etc" "$node/var" "$work/sparse"
  tar -C "$work/sparse" --sparse --numeric-owner -czf "$out/node.tar.gz" etc var
}
