# Shows what the kubelet's configuration has lost, and stops if etcd's data directory has changed.
compare_settings() (
  : "${VERSION:?}"
  saved=/var/backups/before-$VERSION
  diff "$saved/config.yaml" /var/lib/kubelet/config.yaml || true
  etcd_data_dir | diff "$saved/etcd-dir" - || refuse "etcd's data directory has changed"
)
