# Prints a member's peer URL.
peer_url() (
  : "${PEERS:?}"
  echo "$PEERS" | tr , '\n' | sed -n "s/^$1=//p" | grep . || refuse "'$1' is not in PEERS"
)
