# The controller is scheduled before ordinary pods and evicted after them. It displaces none: one of them may be an etcd.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: rekindle-controller
value: 1000000
preemptionPolicy: Never
