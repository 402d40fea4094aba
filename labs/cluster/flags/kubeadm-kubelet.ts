/** The values that vary in the KubeletConfiguration that kubeadm writes. */
export interface KubeletParameters {
  readonly clientCaFile: string;
  readonly clusterDns: string;
  readonly clusterDomain: string;
  /** Empty in the `kubelet-config` ConfigMap, since each node has its own. */
  readonly criSocket: string;
}

export const defaultKubeletParameters: KubeletParameters = {
  clientCaFile: '/etc/kubernetes/pki/ca.crt',
  clusterDns: '10.96.0.10',
  clusterDomain: 'cluster.local',
  criSocket: 'unix:///var/run/containerd/containerd.sock',
};

/**
 * Appended to the kubelet config of prebuilt control plane nodes. They register already tainted, so
 * no pod is scheduled there in the time before kubeadm would add the taint.
 */
export const CONTROL_PLANE_TAINT = `registerWithTaints:
- effect: NoSchedule
  key: node-role.kubernetes.io/control-plane
`;

/**
 * The KubeletConfiguration that kubeadm writes. The kubelet imports it too: when its config file is
 * exactly this text, it skips loading the validation code.
 */
export function kubeadmKubeletConfiguration(parameters: KubeletParameters): string {
  return `apiVersion: kubelet.config.k8s.io/v1beta1
authentication:
  anonymous:
    enabled: false
  webhook:
    cacheTTL: 0s
    enabled: true
  x509:
    clientCAFile: ${parameters.clientCaFile}
authorization:
  mode: Webhook
  webhook:
    cacheAuthorizedTTL: 0s
    cacheUnauthorizedTTL: 0s
cgroupDriver: systemd
clusterDNS:
- ${parameters.clusterDns}
clusterDomain: ${parameters.clusterDomain}
containerRuntimeEndpoint: ${parameters.criSocket || '""'}
cpuManagerReconcilePeriod: 0s
crashLoopBackOff: {}
evictionPressureTransitionPeriod: 0s
fileCheckFrequency: 0s
healthzBindAddress: 127.0.0.1
healthzPort: 10248
httpCheckFrequency: 0s
imageMaximumGCAge: 0s
imageMinimumGCAge: 0s
kind: KubeletConfiguration
logging:
  flushFrequency: 0
  options:
    json:
      infoBufferSize: "0"
    text:
      infoBufferSize: "0"
  verbosity: 0
memorySwap: {}
nodeStatusReportFrequency: 0s
nodeStatusUpdateFrequency: 0s
rotateCertificates: true
runtimeRequestTimeout: 0s
shutdownGracePeriod: 0s
shutdownGracePeriodCriticalPods: 0s
staticPodPath: /etc/kubernetes/manifests
streamingConnectionIdleTimeout: 0s
syncFrequency: 0s
volumeStatsAggPeriod: 0s
`;
}
