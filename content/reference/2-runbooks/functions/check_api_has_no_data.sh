# An API that still reads your objects has a working etcd. One that's down or empty passes.
# From 1.38, even a single object can come from the API server's cache, which outlives etcd's data.
# Events aren't cached, so their list has etcd's own revision. This asks again at exactly that one.
check_api_has_no_data() (
  : "${KUBECONFIG:?}"
  type kubectl > /dev/null || exit
  api=/api/v1/namespaces/kube-system
  kubectl --request-timeout=5s get --raw "$api/configmaps/kubeadm-config" > /dev/null 2>&1 || exit 0
  if events=$(kubectl --request-timeout=5s get --raw "$api/events?limit=1"); then
    revision=${events#*'"resourceVersion":"'}
    query="resourceVersion=${revision%%'"'*}&resourceVersionMatch=Exact&fieldSelector=metadata.name=kubeadm-config"
    found=$(kubectl --request-timeout=5s get --raw "$api/configmaps?$query") &&
      [[ $found == *'"items":[]'* ]] && exit 0
  fi
  refuse "The API still reads your objects from etcd"
)
