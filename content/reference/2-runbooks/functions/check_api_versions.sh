# Every API server already runs VERSION, so a kubelet of that version isn't newer than any of them.
check_api_versions() (
  : "${VERSION:?}"
  nodes=$(control_plane_nodes) || refuse "Can't list the control-plane nodes"
  for node in $nodes; do
    image=$(kubectl -n kube-system get pod "kube-apiserver-$node" \
      -o jsonpath='{.spec.containers[0].image}') || refuse "Can't read $node's API server"
    [[ $image == *":v$VERSION" ]] || refuse "$node runs $image, but VERSION is '$VERSION'"
  done
)
