# Every member but this one is healthy. etcd would let you remove the one that keeps its quorum.
check_remaining_members() (
  : "${ETCDCTL_ENDPOINTS:?}"
  members=$(etcdctl member list) || refuse "Can't list the members"
  others=$(echo "$members" | awk -F ', ' -v name="$1" '$3 != name && $5 { print $5 }')
  [ -n "$others" ] || refuse "$1 is the only member"
  ETCDCTL_ENDPOINTS=${others//$'\n'/,} etcdctl endpoint health || refuse "Another member is unhealthy"
)
