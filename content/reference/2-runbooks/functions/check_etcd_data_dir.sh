# kubeadm points etcd at dataDir again, so any other directory has to come from a patch.
check_etcd_data_dir() (
  : "${KUBECONFIG:?}"
  config=$(kubeadm_config) || refuse "Can't read kubeadm-config"
  if [[ $config == *"  external:"* ]]; then echo "etcd is external"; exit 0; fi
  configured=$(echo "$config" | sed -n 's/^ *dataDir: //p')
  used=$(etcd_data_dir)
  [ -n "$used" ] || refuse "Can't find --data-dir in the etcd-data volume of etcd.yaml"
  [ "$used" = "$configured" ] || is_in_etcd_patch "$used" ||
    refuse "etcd uses $used, but kubeadm would change that to $configured"
  [ -d "$configured" ] || refuse "kubeadm backs up dataDir, but '$configured' doesn't exist"
  echo "etcd's data stays in $used"
)
