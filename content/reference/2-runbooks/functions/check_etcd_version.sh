# Kubernetes 1.37 brings etcd 3.7, which needs every member to run 3.6.11 or later first.
check_etcd_version() (
  : "${VERSION:?}"
  config=$(kubeadm_config) || refuse "Can't read kubeadm-config"
  if [[ $VERSION != 1.37.* || $config == *"  external:"* ]]; then exit 0; fi
  nodes=$(control_plane_nodes) || refuse "Can't list the control-plane nodes"
  for node in $nodes; do
    status=$(etcdctl_in_pod "$node" endpoint status) || refuse "Can't read etcd's version on $node"
    running=$(echo "$status" | cut -d ' ' -f 3 | tr -d ,)
    [[ $running =~ ^3\.(6\.(1[1-9]|[2-9][0-9])|7\.[0-9]+)$ ]] ||
      refuse "$node runs etcd $running, and 1.37 needs 3.6.11 or later"
  done
)
