# This host is in PEERS, and etcdctl's certificate is valid. A bad one makes every member look dead.
check_client() (
  : "${NAME:?}" "${PEERS:?}" "${ETCDCTL_CACERT:?}" "${ETCDCTL_CERT:?}"
  [ -n "${PEER_URL:-}" ] || refuse "$NAME is not in PEERS"
  [[ ,$PEERS, == *",$NAME=$PEER_URL,"* ]] || refuse "PEERS has changed. Paste both set-up blocks again"
  echo "$NAME is at $PEER_URL"
  openssl verify -CAfile "$ETCDCTL_CACERT" "$ETCDCTL_CERT" || refuse "Bad client certificate"
)
