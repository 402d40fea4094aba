# This member can't serve a read. That doesn't prove that the others have no quorum, because a
# stopped member or a bad server certificate also looks like a timeout.
check_no_quorum() (
  : "${NAME:?}"
  if error=$(etcdctl get health 2>&1); then
    etcdctl member list
    refuse "$NAME has a quorum"
  fi
  echo "$error" | grep -E 'deadline exceeded|timed out|no leader' || refuse "$error"
)
