# shellcheck shell=bash
# What people do on their machines, for the tests that make a cluster by hand. $OUTSIDE is a directory that all machines see.

# Puts the program and its unit where the packages have them.
install_rekindle() { # REPOSITORY
  ln -s "$OUTSIDE/program/bin/rekindle" /usr/bin/rekindle
  cp "$1/packaging/systemd/rekindle-control-plane.service" /usr/lib/systemd/system/
}

# A machine has the host's programs, but not its database of packages.
install_package() {
  mkdir -p /var/lib/dpkg/{info,updates}
  : >/var/lib/dpkg/status
  dpkg --force-depends --install "$OUTSIDE"/packages/rekindle_*.deb >&2
}

# Backs up the control plane to the bucket, and its etcd to the disk as the user rekindle.
start_units() {
  {
    env | grep ^AWS_
    echo "KEEP_OPTIONS=--to s3://backups/unit/ --recipient $OUTSIDE/operator.pub --recipient $OUTSIDE/escrow.pub --sign-key $OUTSIDE/sign.key"
  } >/etc/rekindle/control-plane.env
  install -D -o rekindle /etc/kubernetes/pki/etcd/ca.crt /etc/etcd/ca.crt
  install -o rekindle /etc/kubernetes/pki/etcd/healthcheck-client.crt /etc/etcd/backup.crt
  install -o rekindle -m 600 /etc/kubernetes/pki/etcd/healthcheck-client.key /etc/etcd/backup.key
  sed -i '\,/etc/etcd/,s/^#//; s,http://127,https://127,' /etc/rekindle/keep.env
  systemctl restart rekindle-keep rekindle-control-plane
}

# The kubelet's and kube-proxy's settings suit a machine that shares its kernel.
init() { # LINE_OF_THE_CLUSTER_CONFIGURATION...
  {
    printf '%s\n' 'apiVersion: kubeadm.k8s.io/v1beta4' 'kind: ClusterConfiguration' "kubernetesVersion: $(kubeadm version -o short)" 'dns: {disabled: true}' "$@" ---
    printf '%s\n' 'apiVersion: kubeproxy.config.k8s.io/v1alpha1' 'kind: KubeProxyConfiguration' 'mode: nftables'
    grep ^conntrack "$OUTSIDE/cluster/$(hostname)/kube-proxy.yaml"
    echo ---
    sed -n '/^apiVersion: kubelet/,$p' "$OUTSIDE/cluster/kubeadm.yaml"
  } >kubeadm.yaml
  kubeadm init --config kubeadm.yaml >kubeadm.log
  kubeadm token create --print-join-command >"$OUTSIDE/join"
}

join() { # FLAG...
  local command
  read -ra command <"$OUTSIDE/join"
  "${command[@]}" "$@" >kubeadm.log
}

# Copies the cluster's keys, as kubeadm's manual does for a further control-plane node.
share_keys() { tar -C /etc/kubernetes/pki -cf "$OUTSIDE/keys.tar" {ca,front-proxy-ca,etcd/ca}.{crt,key} sa.{key,pub}; }

join_control_plane() {
  mkdir -p /etc/kubernetes/pki
  tar -C /etc/kubernetes/pki -xf "$OUTSIDE/keys.tar"
  join --control-plane
}

# Edits the manifest, as Kubernetes' guides to encryption and auditing do.
encrypt_and_audit() {
  local manifest=/etc/kubernetes/manifests/kube-apiserver.yaml
  install -D -m 600 "$OUTSIDE/cluster/encryption.yaml" /etc/keys/enc.yaml
  mkdir -p /var/log/audit
  printf '%s\n' 'apiVersion: audit.k8s.io/v1' 'kind: Policy' 'rules: [{level: Metadata, resources: [{resources: [secrets]}]}]' >/etc/audit-policy.yaml
  sed -f - "$manifest" >edited <<'END'
/^    - kube-apiserver$/a\    - --encryption-provider-config=/etc/keys/enc.yaml\n    - --audit-policy-file=/etc/audit-policy.yaml\n    - --audit-log-path=/var/log/audit/audit.log
/^    volumeMounts:$/a\    - {name: keys, mountPath: /etc/keys}\n    - {name: policy, mountPath: /etc/audit-policy.yaml}\n    - {name: audit, mountPath: /var/log/audit}
/^  volumes:$/a\  - {name: keys, hostPath: {path: /etc/keys}}\n  - {name: policy, hostPath: {path: /etc/audit-policy.yaml, type: File}}\n  - {name: audit, hostPath: {path: /var/log/audit, type: Directory}}
END
  cp edited "$manifest"
  until [ -e /var/log/audit/audit.log ] && kubectl get --raw /readyz >/dev/null 2>&1; do sleep 1; done
}

limit_pods() { # NUMBER
  mkdir -p /etc/systemd/system/kubelet.service.d
  printf '%s\n' '[Service]' "Environment=KUBELET_EXTRA_ARGS=--max-pods=$1" >/etc/systemd/system/kubelet.service.d/20-pods.conf
  systemctl daemon-reload
}

change_address() { # ADDRESS
  ip -4 address flush dev eth0
  ip address add "$1/24" dev eth0
  ip route replace default via "${1%.*}.1"
}

link_kubelet_directory() {
  mkdir -p /var/lib/large-disk/kubelet
  ln -s /var/lib/large-disk/kubelet /var/lib/kubelet
}

add_haproxy() { # ADDRESS...
  local address
  mkdir -p /etc/haproxy /etc/kubernetes/manifests
  {
    printf '%s\n' global ' maxconn 500' defaults ' mode tcp' ' timeout connect 2s' ' timeout client 1h' ' timeout server 1h' 'listen api' ' bind *:8443' ' option redispatch'
    for address; do echo " server $address $address:6443 check inter 1s"; done
  } >/etc/haproxy/haproxy.cfg
  cat >/etc/kubernetes/manifests/haproxy.yaml <<'END'
apiVersion: v1
kind: Pod
metadata: {name: haproxy, namespace: kube-system}
spec:
  hostNetwork: true
  containers:
  - {name: haproxy, image: "test/haproxy:1", args: [-db, -f, /haproxy.cfg], volumeMounts: [{name: config, mountPath: /haproxy.cfg}]}
  volumes:
  - {name: config, hostPath: {path: /etc/haproxy/haproxy.cfg, type: File}}
END
}

install_etcd() {
  useradd --system etcd
  cp "$OUTSIDE/cluster/bin/etcd" /usr/local/bin/
}

issue() { # FILE ADDRESS: a certificate of etcd's CA
  local ca=$OUTSIDE/external-ca
  [ -e "$ca.crt" ] || openssl req -x509 -subj /CN=etcd-ca -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout "$ca.key" -out "$ca.crt"
  install -D -m 644 "$ca.crt" "${1%/*}/ca.crt"
  openssl req -x509 -CA "$ca.crt" -CAkey "$ca.key" -subj "/CN=$(hostname)" -addext "subjectAltName=IP:$2" -addext basicConstraints=CA:FALSE \
    -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -keyout "$1.key" -out "$1.crt"
}

# Runs etcd as a unit with a user of its own, and with the variables that kubespray sets.
start_etcd() { # ADDRESS INITIAL_CLUSTER
  local tls=/etc/etcd/tls
  issue "$tls/member" "$1"
  chmod 700 /etc/etcd
  install -d -m 700 /var/lib/etcd
  chown -R etcd: /etc/etcd /var/lib/etcd
  printf 'ETCD_%s\n' "NAME=etcd-$(hostname)" DATA_DIR=/var/lib/etcd "INITIAL_CLUSTER=$2" {LISTEN,ADVERTISE}"_CLIENT_URLS=https://$1:2379" \
    {LISTEN,INITIAL_ADVERTISE}"_PEER_URLS=https://$1:2380" {,PEER_}{"TRUSTED_CA_FILE=$tls/ca.crt","CERT_FILE=$tls/member.crt","KEY_FILE=$tls/member.key",CLIENT_CERT_AUTH=true} \
    >/etc/etcd.env
  printf '%s\n' '[Service]' Type=notify User=etcd EnvironmentFile=/etc/etcd.env ExecStart=/usr/local/bin/etcd Restart=always TimeoutStartSec=0 \
    '[Install]' WantedBy=multi-user.target >/etc/systemd/system/etcd.service
  systemctl enable --now --no-block etcd
}

# A new pod on a node prints the word in a Secret. It reaches the API through the Service kubernetes.
read_in_pod() { # NODE SECRET
  local pod=reader-$RANDOM
  kubectl run "$pod" --image=test/kubectl:1 --restart=OnFailure --overrides="{\"spec\":{\"nodeSelector\":{\"kubernetes.io/hostname\":\"$1\"}}}" \
    -- get secret "$2" -o 'go-template={{.data.word | base64decode}}' >&2
  kubectl wait "pod/$pod" --for=jsonpath='{.status.phase}'=Succeeded --timeout=4m >&2
  kubectl logs --tail=1 "$pod"
  kubectl delete pod "$pod" --wait=false >&2
}
