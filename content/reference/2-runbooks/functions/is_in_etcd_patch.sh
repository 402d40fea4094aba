# kubeadm applies a patch to etcd only if its name starts with etcd, and ends in .yaml or .json.
is_in_etcd_patch() (
  : "${PATCHES:?}"
  [ "$PATCHES" != none ] &&
    grep -qsE "^[^#]*$1([\"' ,}]|\$)" "$PATCHES"/etcd*.yaml "$PATCHES"/etcd*.json
)
