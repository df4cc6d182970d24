package dev.rekindle.controller.restore.target;

/** How the owner of an etcd runs its members. */
public enum OwnerLayout {
    /** etcd-operator, with a StatefulSet that it overwrites. */
    OPERATOR_STATEFUL_SET,
    /** etcd-operator, with pods and claims of its own. */
    OPERATOR_BARE_PODS,
    /** A StatefulSet without an owner. All members are in the initial cluster. */
    PLAIN_STATEFUL_SET,
    /** Any other owner. The user assigns the roles. */
    OTHER
}
