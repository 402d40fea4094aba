# Another member answers, and none that does still lists this host's member.
check_removed() (
  : "${NAME:?}" "${PEERS:?}" "${PEER_URL:?}"
  answers=0
  for peer in $(echo "$PEERS" | tr , ' '); do
    [ "${peer%%=*}" != "$NAME" ] || continue
    url=${peer#*=}
    members=$(ETCDCTL_ENDPOINTS=${url%:*}:2379 etcdctl member list) || continue
    [[ $members != *"$PEER_URL"* && $members != *", $NAME, "* ]] || refuse "$NAME is still a member"
    answers=$((answers + 1))
  done
  [ "$answers" -gt 0 ] || refuse "No other member answers"
)
