# Refuses a host that this page doesn't cover. It changes nothing.
preflight() (
  check_bash || exit
#if worker
  guide=https://kubernetes.io/docs/setup/production-environment/tools/kubeadm/create-cluster-kubeadm/
  type kubeadm kubectl > /dev/null || refuse "A tool is missing. Install it, or follow $guide"
  [ -e "${KUBECONFIG:?}" ] || refuse "This host has no $KUBECONFIG. Use a control-plane node"
  kubectl --request-timeout=10s get --raw /readyz > /dev/null || refuse "The API isn't ready"
  kubectl version || refuse "Can't read the API server's version"
#else
#if etcdutl
  type etcdutl > /dev/null || refuse "A tool is missing"
#end
#if rebuilt-smaller
  type curl > /dev/null || refuse "A tool is missing"
#end
  type etcdctl jq openssl pgrep pkill > /dev/null || refuse "A tool is missing"
  check_client || exit
#if data
  check_no_separate_wal || exit
  check_etcd_settings || exit
#end
#end
  echo "Preflight passed"
)
