# An isolated or emptied member still gives you a snapshot, but of the wrong data.
check_snapshot_source() (
  : "${NAME:?}" "${PEERS:?}" "${PEER_URL:?}"
  etcdctl get health > /dev/null || refuse "$NAME has no quorum"
  check_no_corruption && members=$(etcdctl member list) || exit
  [ "$(echo "$members" | wc -l)" -gt 1 ] || [ "$PEERS" = "$NAME=$PEER_URL" ] || refuse "$NAME is alone"
  check_all_joined || exit
  # This fails if a member is down, but it still prints the status of the others.
  status=$(etcdctl endpoint status --cluster -w json) || true
  newest=$(echo "$status" | jq '[.[].Status.header.revision] | max') || exit
  etcdctl get health --rev="$newest" || refuse "$NAME lacks the newest revision"
)
