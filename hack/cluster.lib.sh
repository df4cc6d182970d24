# shellcheck shell=bash
# Gives a script a cluster with our images: that of hack/cluster, or the user's own if CURRENT_CONTEXT is set. Source it after lib.sh.
#   need_cluster IMAGE...    among the checks
#   use_cluster              afterwards kubectl and KUBECONFIG lead to the cluster
#   end_cluster STATUS       in the trap for EXIT

CLUSTER_SCRIPT=$REKINDLE_ROOT/hack/cluster
CURRENT_CONTEXT='' CLUSTER_STARTED=''
# Many shells export the kubeconfig of a cluster in production, and without one kubectl reads ~/.kube/config. Nothing reaches either unless a flag asks.
USERS_KUBECONFIG=${KUBECONFIG:-$HOME/.kube/config}
export KUBECONFIG=/dev/null

kubectl() { "$KUBECTL" "$@"; }

need_cluster() { # IMAGE...
  local reason
  CLUSTER_IMAGES=("$@")
  need_tools kube-api
  if [ -n "$CURRENT_CONTEXT" ]; then
    [ -r "${USERS_KUBECONFIG%%:*}" ] || die "--current-context needs a kubeconfig, and ${USERS_KUBECONFIG%%:*} cannot be read; set KUBECONFIG"
    return
  fi
  need_script hack/images "$@"
  "$CLUSTER_SCRIPT" status >/dev/null && return
  reason=$(cluster_driver) || die "no cluster can run here: $reason; start Docker, or run this as root on a machine of its own"
  need_script hack/cluster up
}

use_cluster() {
  local kubectl_directory
  kubectl_directory=$(tool kube-api)
  if [ -n "$CURRENT_CONTEXT" ]; then use_current_context "$kubectl_directory/kubectl"; else use_hack_cluster; fi
  KUBECTL=$kubectl_directory/kubectl
}

use_current_context() { # KUBECTL
  local context
  KUBECONFIG=$USERS_KUBECONFIG
  context=$("$1" config current-context) || die "$KUBECONFIG has no current context; choose one with: kubectl config use-context NAME"
  say "$(basename "$0"): using the context $context of $KUBECONFIG"
}

use_hack_cluster() {
  local image environment
  (phase images; "$REKINDLE_ROOT/hack/images" --changed "${CLUSTER_IMAGES[@]}" >&2)
  # Only one cluster runs at a time. A concurrent run, also from another clone, would replace its images or stop it.
  make_directory "$REKINDLE_CACHE" "set REKINDLE_CACHE to one"
  lock "$REKINDLE_CACHE/e2e.lock"
  if ! "$CLUSTER_SCRIPT" status >/dev/null; then
    CLUSTER_STARTED=1
    (phase cluster; "$CLUSTER_SCRIPT" up)
  fi
  # Two steps, since eval would hide a failure.
  environment=$("$CLUSTER_SCRIPT" env)
  eval "$environment"
  (
    phase image-loading
    for image in "${CLUSTER_IMAGES[@]}"; do "$CLUSTER_SCRIPT" load "$REKINDLE_ROOT/target/images/$image.tar" >&2; done
  )
}

# Ends the cluster if use_cluster has started it. After a failure its logs are kept in target/cluster-logs.
end_cluster() { # STATUS
  [ -n "$CLUSTER_STARTED" ] || return 0
  [ "$1" -eq 0 ] || "$CLUSTER_SCRIPT" logs >&2 || true
  "$CLUSTER_SCRIPT" down
}
