# An API that still reads your objects has a working etcd. One that's down or empty passes.
# This asks for a single object, because a list can come from the API server's cache.
check_api_has_no_data() (
  : "${KUBECONFIG:?}"
  type kubectl > /dev/null || exit
  object=/api/v1/namespaces/kube-system/configmaps/kubeadm-config
  if kubectl --request-timeout=5s get --raw "$object" > /dev/null 2>&1; then
    refuse "The API still reads your objects from etcd"
  fi
)
