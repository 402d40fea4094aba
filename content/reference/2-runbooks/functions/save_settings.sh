# Keeps the settings that kubeadm overwrites. A second attempt leaves the first copy as it is.
save_settings() (
  : "${VERSION:?}"
  saved=/var/backups/before-$VERSION
  if [ -e "$saved/config.yaml" ]; then exit 0; fi
  mkdir -p "$saved" && etcd_data_dir > "$saved/etcd-dir" && cp /var/lib/kubelet/config.yaml "$saved/"
)
