# The control plane can be stopped, and the kubelet will be able to start it again.
check_restart() (
  : "${KUBECONFIG:?}"
  type kubectl pgrep pkill > /dev/null || refuse "A tool is missing"
  state=$(systemctl is-active containerd) || refuse "containerd is $state"
  [ -e /etc/kubernetes/kubelet.conf ] || refuse "kubelet.conf is missing"
  [ ! -e /etc/kubernetes/manifests/etcd.yaml ] ||
    grep -q advertise-address.endpoint: /etc/kubernetes/manifests/kube-apiserver.yaml ||
    refuse "Can't find this node's address in kube-apiserver.yaml"
  check_kubelet_certificate
)
