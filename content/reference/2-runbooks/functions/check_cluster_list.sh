# The list of members includes this host.
check_cluster_list() (
  : "${NAME:?}" "${PEER_URL:?}"
  echo "$1" | tr , '\n' | grep -x "$NAME=$PEER_URL" || refuse "CLUSTER lacks this host"
)
