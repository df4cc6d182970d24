# shellcheck shell=bash disable=SC2034
# Settings shared by the two halves of the local driver: local.sh on the host, and node in its namespaces.

# The link between the machine (.1) and the node (.2, and one more address for each further API server). The range is the one for benchmarks
# (RFC 2544), which no network routes.
LINK=rekindle0
NETWORK=198.18.36
MACHINE=$NETWORK.1
NODE=$NETWORK.2
MAX_API_SERVERS=5

# The node pulls from a registry at this address over plain HTTP. It cannot reach the machine's loopback interface.
REGISTRY=$MACHINE:5000

# These exist only in the node's namespaces.
PODS=10.244.0.0/16
SERVICES=10.96.0.0/16
API_SERVICE=10.96.0.1 # the first address of the range, by definition
DNS=10.96.0.10

CGROUP=rekindle-cluster

# Fixed directories of containerd, CNI, the kubelet, static pods and their backups. The node mounts empty ones over them.
PRIVATE_DIRECTORIES='/run/containerd /var/lib/cni /var/lib/kubelet /var/log/containers /var/log/pods /etc/cni /etc/kubernetes /var/lib/rekindle'

api_server() { echo "$NETWORK.$(($1 + 1))"; } # NUMBER, from 1 -> its address

# The kubeadm driver has its own network, so it can run beside a local cluster. A bridge joins this machine (.1) and m1 to m5 (.11 to .15).
BRIDGE=rekindle1
BRIDGED=198.18.37
MACHINES='m1 m2 m3 m4 m5'
API_NAME=api.rekindle.test

address_of() { echo "$BRIDGED.1${1#m}"; } # MACHINE
