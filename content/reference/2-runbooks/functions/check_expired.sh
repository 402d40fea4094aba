# One of this node's certificates has expired. An old kubeconfig causes the same errors.
# $1 is kubeadm's configuration file.
check_expired() (
  table=$(kubeadm certs check-expiration --config "${1:?}" 2>&1) || refuse "Can't read the expiry dates: $table"
  [[ $table == *"<invalid>"* ]] || refuse "Nothing has expired on this node"
)
