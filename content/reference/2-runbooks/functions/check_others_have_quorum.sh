# A majority of PEERS works without this host's member.
check_others_have_quorum() (
  : "${NAME:?}" "${PEERS:?}"
  all=0 working=0
  for peer in $(echo "$PEERS" | tr , ' '); do
    all=$((all + 1))
    if [ "${peer%%=*}" != "$NAME" ] && is_working "${peer#*=}"; then working=$((working + 1)); fi
  done
  [ $((working * 2)) -gt "$all" ] || refuse "Only $working of the other members answer"
)
