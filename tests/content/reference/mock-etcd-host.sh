# cp-3 in a cluster of three, with its member down. A command that changes something prints RAN.
mkdir -p /etc/kubernetes/{manifests,stopped} /var/lib/etcd{,-old,-restored} /var/backups /root/
mkdir -p /var/lib/etcd/member/snap /var/lib/etcd-restored/member/wal
echo data > /var/lib/etcd/member/snap/db
echo '/dev/sdb /var/lib/etcd ext4 defaults 0 2' > /etc/fstab
echo '    client-certificate: /root/kubelet.pem' > /etc/kubernetes/kubelet.conf
echo valid > /root/kubelet.pem
MANIFEST=/etc/kubernetes/stopped/etcd.yaml
echo "  name: etcd
    - --data-dir=/var/lib/etcd
    - --initial-advertise-peer-urls=$PEER_URL
    - --initial-cluster=cp-3=$PEER_URL
    - mountPath: /var/lib/etcd
      name: etcd-data
  - hostPath:
      path: /var/lib/etcd
      type: DirectoryOrCreate
    name: etcd-data" > $MANIFEST
UNIT="ExecStart=/usr/bin/etcd --data-dir=/var/lib/etcd --initial-advertise-peer-urls $PEER_URL"
MEMBERS='a1, started, cp-1, https://10.0.0.21:2380, https://10.0.0.21:2379, false
a2, started, cp-2, https://10.0.0.22:2380, https://10.0.0.22:2379, false
a3, started, cp-3, https://10.0.0.23:2380, https://10.0.0.23:2379, false'
DOWN=10.0.0.23 ALARMS='' PROCESSES='' OLDEST=1 NEWEST=500
DEPLOYMENTS=/registry/deployments/kube-system/coredns
SAVED=/var/backups LOST=lost-1,lost-2

# Points etcdctl at a working member.
on_healthy() { ETCDCTL_ENDPOINTS=https://10.0.0.21:2379; }

etcdctl() {
  [ "$1" = version ] && return
  if [ -n "$DOWN" ] && echo "$ETCDCTL_ENDPOINTS" | command grep -qE "$DOWN"; then
    echo 'context deadline exceeded' >&2
    return 1
  fi
  case $* in
    'member list'*) echo "$MEMBERS" ;;
    'alarm list') echo "$ALARMS" ;;
    'get '*--rev=*)
      local revision=${*: -1}
      ((${revision#*=} >= OLDEST && ${revision#*=} <= NEWEST))
      ;;
    'get /registry/deployments/'*) echo "$DEPLOYMENTS" ;;
    'endpoint health'*) echo 'is healthy' ;;
    'get '* | 'endpoint '*) ;;
    *) echo "RAN etcdctl $*" ;;
  esac
}
etcdutl() { [ "$2" = status ] || { mkdir -p "$5/member" && echo "RAN etcdutl $*"; }; }
# Nothing accepts a connection, except that the address in ODD gives RESULT: a status and a message.
curl() {
  [[ -n $ODD && $* == *$ODD* ]] || return 7
  echo "${RESULT#* }" >&2
  return "${RESULT%% *}"
}
jq() { cat > /dev/null && echo 500; }
openssl() { [ "$1" = verify ] || [ "$(cat)" = valid ]; }
systemctl() { if [ "$1" = cat ]; then echo "$UNIT"; else echo "RAN systemctl $*"; fi; }
pgrep() { echo "$PROCESSES" | command grep -E "$2"; }
pkill() { pgrep -f "${*: -1}" && PROCESSES='' && echo 'RAN pkill'; }
mv() { command mv "$@" && echo "RAN mv $*"; }
sha256sum() { echo 0123456789abcdef0123; }
scp() { :; }
ssh() { echo "RAN ssh $*"; }
findmnt() { :; }
# In MiB. etcd has a disk of its own if OWN_FREE is set, and /var/backups if BACKUPS_FREE is.
SNAPSHOT_SIZE=1000 DATA_SIZE=2000 ROOT_FREE=1128 OWN_FREE='' BACKUPS_FREE=''
du() { if [[ $2 == *db ]]; then echo $((SNAPSHOT_SIZE * 1024)); else echo $((DATA_SIZE * 1024)); fi; }
df() {
  local target=/ free=$ROOT_FREE
  if [[ -n $OWN_FREE && $2 == */etcd/ ]]; then target=$2 free=$OWN_FREE; fi
  if [[ -n $BACKUPS_FREE && $2 == */backups/ ]]; then target=$2 free=$BACKUPS_FREE; fi
  if [ "$1" = --output=target ]; then echo -e "Mounted on\n$target"; else echo -e "Avail\n $((free * 1024))"; fi
}
stat() { echo 0:0; }
chown() { :; }
sleep() { SECONDS=$((SECONDS + 100)); }
