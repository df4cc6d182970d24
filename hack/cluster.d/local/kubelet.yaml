apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
address: @NODE@
healthzBindAddress: 127.0.0.1
authentication:
  anonymous: {enabled: false}
  webhook: {enabled: true}
  x509: {clientCAFile: @DIR@/pki/ca.crt}
authorization: {mode: Webhook}
tlsCertFile: @DIR@/pki/kubelet.crt
tlsPrivateKeyFile: @DIR@/pki/kubelet.key
containerRuntimeEndpoint: unix://@DIR@/containerd.sock
cgroupDriver: cgroupfs
cgroupRoot: /@CGROUP@
failCgroupV1: false
failSwapOn: false
clusterDomain: cluster.local
clusterDNS: [@DNS@]
resolvConf: @DIR@/resolv.conf
staticPodPath: /etc/kubernetes/manifests
podLogsDir: @DIR@/pods
volumePluginDir: @DIR@/volume-plugins
# Nothing is evicted for a full disk, and no image is collected: there is no registry to pull it from again.
imageGCHighThresholdPercent: 100
evictionHard: {nodefs.available: "0%", nodefs.inodesFree: "0%", imagefs.available: "0%", imagefs.inodesFree: "0%"}
# By default an image that one test pulled from a registry would need a pull under every other name too, even after it was loaded.
imagePullCredentialsVerificationPolicy: NeverVerify
