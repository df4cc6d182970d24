apiVersion: kubeadm.k8s.io/v1beta4
kind: InitConfiguration
certificateKey: @HEX@
---
apiVersion: kubeadm.k8s.io/v1beta4
kind: ClusterConfiguration
kubernetesVersion: v@VERSION@
controlPlaneEndpoint: @API@:6443
dns: {disabled: true}
proxy: {disabled: true}
apiServer:
  extraArgs:
  - {name: encryption-provider-config, value: /etc/kubernetes/encryption/config.yaml}
  extraVolumes:
  - {name: encryption, hostPath: /etc/kubernetes/encryption, mountPath: /etc/kubernetes/encryption, readOnly: true}
---
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
cgroupDriver: cgroupfs
failCgroupV1: false
failSwapOn: false
resolvConf: /etc/resolv.conf
# Nothing is evicted for a full disk, and no image is collected: there is no registry to pull it from again.
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%", imagefs.inodesFree: "0%"}
