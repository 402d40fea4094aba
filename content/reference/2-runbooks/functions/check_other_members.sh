# This node's API server isn't ready, but its etcd member may still be what keeps the quorum.
#if renew-expired-certificates
# That matters only while another API server works. A load balancer may take a few tries to find it.
check_other_members() (
  all=$(api_servers || api_servers || api_servers || api_servers || api_servers) ||
    { echo "The API is down, so this node needn't wait"; exit 0; }
  pki=/etc/kubernetes/pki/etcd others=0 up=0
  for address in $all; do
    if [ "$address" = "$1" ]; then continue; fi
    others=$((others + 1))
    if curl -fsS --noproxy '*' -m 10 -o /dev/null --cacert "$pki/ca.crt" \
      --cert "$pki/healthcheck-client.crt" --key "$pki/healthcheck-client.key" \
      "https://${address%:*}:2379/health?exclude=NOSPACE"; then up=$((up + 1)); fi
  done
  [ "$up" = "$others" ] || [ $((up * 2)) -gt $((others + 1)) ] ||
    { echo "Waiting: only $up of the other etcd members are healthy"; exit 1; }
)
#else
check_other_members() (
  peers=$(echo "${PEERS:-}" | tr , '\n' | grep .) || { echo "Waiting: PEERS is empty"; exit 1; }
  for peer in $peers; do
    if [ "${peer%%=*}" = "${NAME:?}" ]; then continue; fi
    url=${peer#*=}
    ETCDCTL_ENDPOINTS=${url%:*}:2379 etcdctl endpoint health ||
      { echo "Waiting: the etcd member on ${peer%%=*} isn't healthy"; exit 1; }
  done
)
#end
