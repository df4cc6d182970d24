# shellcheck shell=bash
# The kubeadm driver, sourced by hack/cluster. Each machine is a node of the local driver with a disk of its own, on which the real systemd and kubeadm run.

# Runs a function of the local driver, or one below, for one machine.
on() { # MACHINE FUNCTION [ARGUMENT...]
  local NAME=$1 CLUSTER_DIR=$DIR
  local DIR=$CLUSTER_DIR/$NAME CGROUP=$CGROUP-$NAME
  # shellcheck disable=SC2034 # for local.sh
  local MARK=rekindle-node:$DIR
  "${@:2}"
}

kubeadm_default_k8s() { tool_version kubeadm; }

kubeadm_check_machine() { local_check_machine; }

kubeadm_check_options() { # K8S NODES
  [ "$1" = "$(kubeadm_default_k8s)" ] || die "the kubeadm driver has Kubernetes $(kubeadm_default_k8s), as hack/tools.d/kubernetes pins it"
  [[ $2 == [013] ]] || die "--nodes takes 0, 1 or 3, not $2"
  [ "${#DIR}" -le 76 ] || die "$DIR is too long a path for the sockets in it; set REKINDLE_CLUSTER to a shorter one"
  [[ $DIR != /var/l[io][bg]/* && $DIR != /run/* ]] || die "the machines mount their own directory over $DIR; set REKINDLE_CLUSTER to another one"
}

kubeadm_check_free() {
  [ ! -e "/sys/class/net/$BRIDGE" ] || die "there is a bridge $BRIDGE already, of another cluster than that in $DIR; take that one down first"
}

kubeadm_check_programs() {
  local_check_programs
  need nsenter util-linux
  need systemctl systemd
  need journalctl systemd
  need haproxy haproxy
  need_tools kubeadm
}

kubeadm_up() { # K8S NODES
  local number join
  write_machine_image "$1"
  ip link add "$BRIDGE" type bridge
  ip address add "$BRIDGED.1/24" dev "$BRIDGE"
  ip link set "$BRIDGE" up
  [ "$2" -gt 0 ] || { write_further_images "$1"; return; }
  for number in $(seq "$2"); do
    on "m$number" machine_wipe
    on "m$number" machine_exec install -D -m 600 "$DIR/encryption.yaml" /etc/kubernetes/encryption/config.yaml
  done
  on m1 run_kubeadm init --config "$DIR/kubeadm.yaml" --upload-certs
  sed "s/$API_NAME/$(address_of m1)/" "$DIR/m1/disk/etc/kubernetes/admin.conf" >"$KUBECONFIG"
  step "m1 ready"
  read -ra join < <(on m1 machine_exec kubeadm token create --print-join-command --certificate-key "$(sed -n 's/^certificateKey: //p' "$DIR/kubeadm.yaml")")
  for number in $(seq 2 "$2"); do
    on "m$number" run_kubeadm "${join[@]:1}"
    step "m$number ready"
  done
  on m1 await "the nodes" kubectl wait --for=condition=Ready --timeout=10s nodes --all
}

run_kubeadm() { # ARGUMENT...
  machine_exec kubeadm "$@" >"$DIR/log/kubeadm.log" 2>&1 </dev/null || {
    grep -v 'token\|certificate-key' "$DIR/log/kubeadm.log" | tail -n 20 >&2
    die "kubeadm $1 failed on $NAME; the logs are in $DIR/log"
  }
}

# Writes what every machine has before kubeadm runs: programs and images.
write_machine_image() { # K8S
  local here=$REKINDLE_ROOT/hack/cluster.d/kubeadm image file name
  mkdir -p "$DIR"/{bin,images,tmp}
  local -x TMPDIR=$DIR/tmp
  for name in etcd-3.6 kube-api kube-node containerd; do ln -s "$(tool "$name")"/* "$DIR/bin/"; done
  # A machine shares this host's kernel.
  # shellcheck disable=SC2016 # the stub's own parameters
  printf '#!/bin/sh\ncase "$1 $*" in *phase* | *=all*) ;; "init "* | "join "*) set -- "$@" --ignore-preflight-errors=%s ;; esac\nexec %q "$@"\n' \
    SystemVerification,Swap,NumCPU,Mem "$(tool kubeadm)/kubeadm" >"$DIR/bin/kubeadm"
  chmod +x "$DIR/bin/kubeadm"
  for file in kubeadm.yaml encryption.yaml; do
    sed "s|@VERSION@|$1|; s|@API@|$API_NAME|; s|@HEX@|$(openssl rand -hex 32)|; s|@KEY@|$(openssl rand -base64 32)|" "$here/$file" >"$DIR/$file"
  done
  for image in $("$DIR/bin/kubeadm" config images list --config "$DIR/kubeadm.yaml"); do
    name=${image##*/} name=${name%:*}
    case $name in
      pause) "$REKINDLE_ROOT/hack/mkimage" "$image" /pause "$(tool pause)/pause:/pause" && echo "$image" >"$DIR/pause" ;;
      etcd) "$REKINDLE_ROOT/hack/mkimage" "$image" etcd "$(tool etcd-3.6)"/etcd{,ctl} ;;
      *) "$REKINDLE_ROOT/hack/mkimage" "$image" "$name" "$DIR/bin/$name" ;;
    esac >"$DIR/images/$name.tar"
  done
}

# For a cluster that is made by hand, with kubeadm's own kube-proxy.
write_further_images() { # K8S
  local -x TMPDIR=$DIR/tmp
  : >"$DIR/by-hand"
  # Without these names, a restarted kube-proxy does not know its own rules, and deletes them.
  printf '%s\n' 'tcp 6' 'udp 17' >"$DIR/protocols"
  image_with_libraries nft "registry.k8s.io/kube-proxy:v$1" kube-proxy "$DIR/bin/kube-proxy" "$DIR/protocols:/etc/protocols" >"$DIR/images/kube-proxy.tar"
  image_with_libraries haproxy test/haproxy:1 haproxy >"$DIR/images/haproxy.tar"
  "$REKINDLE_ROOT/hack/mkimage" test/kubectl:1 kubectl "$DIR/bin/kubectl" >"$DIR/images/kubectl.tar"
}

image_with_libraries() { # PROGRAM_OF_THE_HOST MKIMAGE_ARGUMENT...
  local program libraries
  program=$(command -v "$1")
  mapfile -t libraries < <(ldd "$program" | grep -o '/[^ ]*' | sed 's/.*/&:&/')
  "$REKINDLE_ROOT/hack/mkimage" "${@:2}" "$program" "${libraries[@]}"
}

machine_exec() { # COMMAND...
  local pid
  pid=$(node_pid)
  [ -n "$pid" ] || die "$NAME is off; start it with: hack/cluster reboot $NAME"
  [ $# -gt 0 ] || set -- bash
  nsenter --target "$pid" --mount --uts --net --pid --wd=/proc/"$pid"/root/var/lib \
    env -i HOME=/var/lib PATH="$CLUSTER_DIR/bin:/usr/sbin:/usr/bin:/sbin:/bin" KUBECONFIG=/etc/kubernetes/admin.conf "$@"
}

machine_power_off() {
  kill_node
  ip link delete "$BRIDGE$NAME" 2>/dev/null || true # usually deleted with the machine's network
}

machine_reboot() {
  local pid=''
  [ -d "$DIR" ] || die "$NAME does not exist yet; create it with: hack/cluster wipe $NAME"
  machine_power_off
  rm -rf "$DIR"/{booted,ended,containerd-state,ipam}
  make_cgroups
  # kubeadm and the kubelet would take over the host's proxy.
  (unset {http,https,all,no}_proxy {HTTP,HTTPS,ALL,NO}_PROXY; start_node "$NAME")
  await "the node's first process" node_pid_into pid
  ip link add "$BRIDGE$NAME" type veth peer name eth0 address "02:00:00:00:37:0${NAME#m}" netns "$pid"
  ip link set "$BRIDGE$NAME" master "$BRIDGE" up
  await "$NAME" test -e "$DIR/booted"
}

machine_wipe() {
  machine_power_off
  rm -rf "$DIR"
  mkdir -p "$DIR"/{log,cni}
  ln -s ../images "$DIR/images"
  PAUSE_IMAGE=$(cat "$CLUSTER_DIR/pause") render containerd.toml 10-ptp.conflist kube-proxy.yaml
  cp -r "$REKINDLE_ROOT/hack/cluster.d/kubeadm/units" "$DIR/"
  find "$DIR/units" -type f -exec sed -i "s|@CLUSTER@|$CLUSTER_DIR|g; s|@DIR@|$DIR|g; s|@CGROUP@|$CGROUP|g" {} +
  cp /lib/systemd/system/systemd-journald.{service,socket} "$DIR/units/"
  machine_reboot
}

running_machines() {
  local name
  for name in $MACHINES; do [ -z "$(on "$name" node_pid)" ] || echo "$name"; done
}

# Tests stop the API server and the machines on purpose.
kubeadm_is_up() { [ -e "/sys/class/net/$BRIDGE" ]; }

kubeadm_down() {
  local name
  # Without its files, this `up` has created no bridge, and the names may be those of another cluster.
  [ -e "$DIR/pause" ] || return 0
  for name in $MACHINES; do on "$name" machine_power_off; done
  ip link delete "$BRIDGE" 2>/dev/null || true
}

kubeadm_status() { printf 'machines     %s\n' "$(running_machines | paste -sd' ' -)"; }

kubeadm_env() { :; }

# A machine with an empty disk gets the image too.
kubeadm_load() { # FILE
  local name
  cp "$1" "$DIR/images/loaded-${1##*/}"
  for name in $(running_machines); do on "$name" local_load "$1"; done
}

kubeadm_logs() { # DIRECTORY
  local name
  for name in $MACHINES; do
    [ -d "$DIR/$name" ] || continue
    on "$name" local_logs "$1/$name"
    [ -z "$(on "$name" node_pid)" ] || on "$name" machine_exec journalctl >"$1/$name/node/journal.log" 2>&1 || true
    [ ! -d "$DIR/$name/disk/var/log/pods" ] || cp -r "$DIR/$name/disk/var/log/pods" "$1/$name/"
  done
}
