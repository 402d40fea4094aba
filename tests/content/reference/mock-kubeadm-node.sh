# A control-plane node of a healthy cluster of three, for mock-host.ts.

mkdir -p /etc/apt/sources.list.d /etc/kubernetes/{manifests,pki} /var/lib/{etcd,kubelet}
echo 'deb https://example.com/v1.35/deb/ /' > /etc/apt/sources.list.d/kubernetes.list
echo '    client-certificate: /var/lib/kubelet/client.pem' > /etc/kubernetes/kubelet.conf
echo admin > /etc/kubernetes/admin.conf
echo key > /etc/kubernetes/pki/ca.key
echo valid > /var/lib/kubelet/client.pem
echo 'maxPods: 77' > /var/lib/kubelet/config.yaml
echo "  advertise-address.endpoint: 'cp-1:6443'" > /etc/kubernetes/manifests/kube-apiserver.yaml
echo '    - --data-dir=/var/lib/etcd
    - mountPath: /var/lib/etcd
      name: etcd-data
  - hostPath:
      path: /var/lib/etcd
      type: DirectoryOrCreate
    name: etcd-data' > /etc/kubernetes/manifests/etcd.yaml

VERSION=1.36.3 PATCHES=none PRINTED_KEY=$(printf %064d 7)
# The page's own would wait for six minutes.
retry() { "$@"; }

NODES='node/cp-1\nnode/cp-2\nnode/cp-3' HEALTHY=3 ETCD=3.6.11 SERVER=1.36.3 PROXY=5 LEFT='<invalid>'
CONFIG='etcd:\n  local:\n    dataDir: /var/lib/etcd\nproxy: {}' HOST=cp-1
MEMBERS='a, started, cp-1, peer-1, client-1, false\nb, started, cp-2, peer-2, client-2, false'

# A command that changes something prints RAN. One that contains FAIL exits with 2.
answer() {
  if [[ -n $FAIL && $* == *$FAIL* ]]; then return 2; fi
  case $* in
    *configmap*) echo -e "$CONFIG" ;;
    *'get nodes'*) echo -e "$NODES" ;;
    *'health --cluster') for ((n = 0; n < HEALTHY; n++)); do echo "$n is healthy"; done ;;
    *'endpoint status') echo "client-1, a, $ETCD, 1 MB" ;;
    *'status --cluster -w json' | 'etcdctl get health'*) ;;
    jq*) echo 7 ;;
    *'get daemonset'*) echo "$PROXY" ;;
    *'get pod '*) echo "kube-apiserver:v$SERVER" ;;
    *'get pods'*) echo cp-1:6443 cp-2:6443 cp-3:6443 ;;
    *'conf version') echo "Server Version: v$SERVER" ;;
    'kubeadm version'*) echo "v$VERSION" ;;
    *check-expiration*) echo "apiserver $LEFT" ;;
    *'member list'*) echo -e "$MEMBERS" ;;
    *upload-certs*) echo -e "Using certificate key:\n$PRINTED_KEY" ;;
    'kubectl version' | 'kubectl wait'* | curl*) ;;
    *readyz | *'endpoint health' | *is-active* | 'openssl'*ca.crt | sleep*) ;;
    openssl*) grep -qx valid ;;
    hostname) echo "$HOST" ;;
    pgrep*) [ -n "$RUNNING" ] ;;
    *) echo "RAN $*"; eval "$EFFECT" ;;
  esac
}
for name in apt-get apt-mark curl etcdctl hostname jq kubeadm kubectl openssl pgrep pkill sleep systemctl; do
  eval "$name() { answer $name \"\$@\"; }"
done
