# Prints this member's current revision.
current_revision() (
  : "${ETCDCTL_ENDPOINTS:?}"
  status=$(etcdctl endpoint status -w json) || exit
  echo "$status" | jq -e '.[0].Status.header.revision' || refuse "Can't read the revision"
)
