# This host's member has really failed, unless WRONG_DATA names it.
check_member_failed() (
  : "${NAME:?}" "${PEER_URL:?}"
  etcdctl version > /dev/null || exit
  if [ "${WRONG_DATA:-}" != "$NAME" ] && is_working "$PEER_URL"; then
    refuse "$NAME is still a working member"
  fi
)
