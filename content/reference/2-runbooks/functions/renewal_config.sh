# Prints the cluster's kubeadm configuration. While the API is down, kubeadm would assume stacked
# etcd, and fail on an external etcd's missing files, so this prints the defaults for this node's layout.
renewal_config() (
  : "${KUBECONFIG:?}"
  if config=$(kubectl --request-timeout=5s -n kube-system get configmap kubeadm-config \
    -o jsonpath='{.data.ClusterConfiguration}' 2> /dev/null) && [ -n "$config" ]; then
    echo "$config"
    exit
  fi
  version=$(kubeadm version -o short) || exit
  echo "apiVersion: kubeadm.k8s.io/v1beta4"
  echo "kind: ClusterConfiguration"
  echo "kubernetesVersion: $version"
  if [ -e /etc/kubernetes/manifests/etcd.yaml ] || [ -e /etc/kubernetes/pki/etcd/ca.key ]; then exit 0; fi
  # kubeadm requires an endpoint, but a renewal never connects to it.
  echo "etcd: { external: { endpoints: ['https://unused.invalid:2379'] } }"
)
