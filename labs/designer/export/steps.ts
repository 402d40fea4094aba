/* The README's steps. A test runs every `sh` block in order, so each must work as written. */
import { hostsOf, type Design, type HostRole } from '../design.ts';
import { KUBERNETES_VERSION, PLACEHOLDERS, POD_SUBNET } from './settings.ts';

export interface Step {
  readonly title: string;
  /** Markdown paragraphs and code blocks. */
  readonly blocks: readonly string[];
}

const PACKAGES = ['kubelet', 'kubeadm', 'kubectl'];

export function stepsOf(design: Design): Step[] {
  const hasJoins = design.controlPlanes + design.workers > 1;
  return [
    installPackages(design),
    startLoadBalancers(design),
    ...(design.etcd === 'external' ? [startEtcd(design)] : []),
    initialize(design),
    installNetwork(),
    ...(hasJoins ? [joinNodes(design)] : []),
    finish(hasJoins),
  ];
}

function installPackages(design: Design): Step {
  const pinned = PACKAGES.map((name) => `${name}=${KUBERNETES_VERSION}-*`);
  const install = forEach(names(design, 'etcd', 'control-plane', 'worker'), [
    'ssh $host apt-get update',
    `ssh $host 'apt-get install -y ${pinned.join(' ')}'`,
    `ssh $host apt-mark hold ${PACKAGES.join(' ')}`,
  ]);
  return { title: 'Install the Kubernetes packages', blocks: [shell(install)] };
}

function startLoadBalancers(design: Design): Step {
  const isPair = design.loadBalancers > 1;
  const services = isPair ? 'haproxy keepalived' : 'haproxy';
  const keepalived = [
    'scp keepalived/$host/keepalived.conf keepalived/check_apiserver.sh $host:/etc/keepalived/',
    "ssh $host 'cd /etc/keepalived && chmod 644 keepalived.conf && chmod 755 check_apiserver.sh'",
    'ssh $host keepalived --config-test',
  ];
  const start = forEach(names(design, 'balancer'), [
    `ssh $host 'apt-get update && apt-get install -y ${services}${isPair ? ' curl' : ''}'`,
    'scp haproxy/haproxy.cfg $host:/etc/haproxy/',
    'ssh $host haproxy -c -f /etc/haproxy/haproxy.cfg',
    ...(isPair ? keepalived : []),
    `ssh $host 'systemctl enable ${services} && systemctl restart ${services}'`,
  ]);
  return {
    title: `Start the load balancer${isPair ? 's' : ''}`,
    blocks: [shell(start), 'HAProxy reports each API server as down until its node is set up.'],
  };
}

function startEtcd(design: Design): Step {
  const members = names(design, 'etcd');
  const dropIns = '/etc/systemd/system/kubelet.service.d';
  const start = forEach(members, [
    'ssh etcd-1 bash issue-certs.sh < kubeadm/$host.yaml | ssh $host tar -xf - -C /etc/kubernetes',
    `ssh $host mkdir -p ${dropIns}`,
    `scp etcd/20-etcd-service-manager.conf $host:${dropIns}/`,
    'scp etcd/standalone-kubelet.yaml $host:/etc/kubernetes/',
    'scp kubeadm/$host.yaml $host:kubeadm.yaml',
    'ssh $host kubeadm init phase etcd local --config kubeadm.yaml',
    "ssh $host 'systemctl daemon-reload && systemctl restart kubelet'",
  ]);
  const health = 'until curl -fs http://127.0.0.1:2381/health; do sleep 2; done';
  return {
    title: 'Start etcd',
    blocks: [
      "Create etcd's CA and the API servers' client certificate. The CA's key stays on etcd-1.",
      shell(
        'scp etcd/issue-certs.sh etcd-1:',
        'scp kubeadm/etcd-1.yaml etcd-1:kubeadm.yaml',
        'ssh etcd-1 kubeadm init phase certs etcd-ca --config kubeadm.yaml',
        'ssh etcd-1 kubeadm init phase certs apiserver-etcd-client --config kubeadm.yaml',
      ),
      "Issue each member's certificates and start it, then wait until each one reports healthy.",
      shell(start, forEach(members, [`ssh $host "timeout 300 sh -c '${health}'"`])),
      "If one fails after five minutes, read that host's `journalctl -u kubelet`, and etcd's log " +
        'in `/var/log/pods`. The members must be able to reach each other on port 2380.',
    ],
  };
}

function initialize(design: Design): Step {
  const copyClientFiles = [
    "Copy etcd's CA certificate and the client certificate to cp-1.",
    shell(
      "ssh etcd-1 'cd /etc/kubernetes && tar -cf - pki/etcd/ca.crt pki/apiserver-etcd-client.*' |",
      '  ssh cp-1 tar -xf - -C /etc/kubernetes',
    ),
  ];
  return {
    title: 'Initialize the first control plane node',
    blocks: [
      ...(design.etcd === 'external' ? copyClientFiles : []),
      'Run `kubeadm init` and fetch the kubeconfig. It grants full access, so keep it private.',
      shell(
        'scp kubeadm/cp-1.yaml cp-1:kubeadm.yaml',
        'ssh cp-1 kubeadm init --config kubeadm.yaml --skip-token-print',
        'mkdir -p ~/.kube',
        'export KUBECONFIG=~/.kube/new-cluster.conf',
        'scp cp-1:/etc/kubernetes/admin.conf "$KUBECONFIG"',
      ),
    ],
  };
}

function installNetwork(): Step {
  return {
    title: 'Install a CNI plugin',
    blocks: [
      'Nodes stay `NotReady` until they have a pod network. Choose a [CNI plugin][addons], ' +
        `configure it for \`${POD_SUBNET}\` and save its manifest as \`~/cni.yaml\`, or use the ` +
        "plugin's own installer.",
      shell(
        'kubectl apply -f ~/cni.yaml',
        'kubectl wait --for=condition=Ready node/cp-1 --timeout=5m',
      ),
    ],
  };
}

function joinNodes(design: Design): Step {
  const needsKey = design.controlPlanes > 1;
  const upload = 'kubeadm init phase upload-certs --upload-certs --config kubeadm.yaml';
  const fill = [
    `-e "s/${PLACEHOLDERS.token}/$token/"`,
    `-e "s/${PLACEHOLDERS.hash}/$hash/"`,
    ...(needsKey ? [`-e "s/0\\{${PLACEHOLDERS.key.length}\\}/$key/"`] : []),
  ];
  const join = forEach(names(design, 'control-plane', 'worker').slice(1), [
    `sed ${fill.join(' \\\n    ')} kubeadm/$host.yaml | ssh $host 'cat > kubeadm.yaml'`,
    "ssh $host 'kubeadm join --config kubeadm.yaml && rm kubeadm.yaml'",
  ]);
  const aboutKey =
    ' `upload-certs` stores the shared certificates and keys in an encrypted Secret for two ' +
    'hours, and the other control plane nodes download them from there.';
  return {
    title: 'Join the other nodes',
    blocks: [
      `Create a bootstrap token.${needsKey ? aboutKey : ''}`,
      shell(
        'join=$(ssh cp-1 kubeadm token create --ttl 2h --print-join-command)',
        `token=$(echo "$join" | awk '{print $5}')`,
        `hash=$(echo "$join" | awk '{print $7}')`,
        ...(needsKey ? [`key=$(ssh cp-1 ${upload} | tail -1)`] : []),
      ),
      'Join the nodes one at a time, filling in the placeholders as each file is copied.',
      shell(join),
    ],
  };
}

function finish(hasJoins: boolean): Step {
  const aboutDns = ' Both CoreDNS pods started on cp-1, so restart them to spread them out.';
  const restartDns = [
    'kubectl -n kube-system rollout restart deployment coredns',
    'kubectl -n kube-system rollout status deployment coredns --timeout=5m',
  ];
  return {
    title: 'Check the cluster and clean up',
    blocks: [
      `Delete the bootstrap tokens, which are no longer needed.${hasJoins ? aboutDns : ''}`,
      shell(
        'kubectl wait --for=condition=Ready nodes --all --timeout=5m',
        "ssh cp-1 'kubeadm token delete $(kubeadm token list | tail -n +2 | cut -d. -f1)'",
        ...(hasJoins ? restartDns : []),
        'kubectl get nodes -L topology.kubernetes.io/zone',
      ),
    ],
  };
}

function names(design: Design, ...roles: HostRole[]): string[] {
  return roles.flatMap((role) => hostsOf(design, role)).map(({ name }) => name);
}

/** A loop that stops at the first failure. `set -e` would close the reader's shell instead. */
function forEach(hosts: readonly string[], commands: readonly string[]): string {
  const stop = '{ echo "Failed on $host" >&2; break; }';
  return `for host in ${hosts.join(' ')}; do\n  ${commands.join(' &&\n  ')} ||\n  ${stop}\ndone`;
}

function shell(...lines: string[]): string {
  return ['```sh', ...lines, '```'].join('\n');
}
