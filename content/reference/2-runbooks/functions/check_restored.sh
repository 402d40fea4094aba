# Every member can read the revision that this restore started at. Data that was never restored
# hasn't reached it, and data from an earlier restore has either compacted it or not reached it.
check_restored() (
  status=$(etcdutl snapshot status /root/snapshot.db -w json) || exit
  revision=$(echo "$status" | jq -e .revision) || exit
  peers=$(echo "${PEERS:-}" | tr , '\n' | grep .) || refuse "PEERS is empty"
  for peer in $peers; do
    url=${peer#*=}
    echo "Checking ${peer%%=*}"
    ETCDCTL_ENDPOINTS=${url%:*}:2379
    retry etcdctl endpoint status || exit
    etcdctl get health --consistency=s --rev=$((revision + ${BUMP:?})) ||
      refuse "${peer%%=*} doesn't have the restored data"
    retry etcdctl get health || exit
  done
  echo "Every member is restored"
)
