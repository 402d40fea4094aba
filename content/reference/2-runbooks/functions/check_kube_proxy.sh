# kubeadm replaces kube-proxy's DaemonSet, unless kubeadm-config says that it's disabled.
check_kube_proxy() (
  : "${KUBECONFIG:?}"
  config=$(kubeadm_config) || refuse "Can't read kubeadm-config"
  if echo "$config" | grep -A 1 '^proxy:' | grep -qE '^(proxy:| ).*disabled: true'; then
    echo "kubeadm will leave kube-proxy alone"
    exit 0
  fi
  count=$(kubectl -n kube-system get daemonset kube-proxy --ignore-not-found \
    -o jsonpath='{.status.desiredNumberScheduled}') || refuse "Can't read kube-proxy's DaemonSet"
  [ "${count:-0}" -gt 0 ] || refuse "kube-proxy is off, and kubeadm would turn it back on"
  echo "kube-proxy is on"
)
