// Labs that `npm run record` saves besides whole lessons. Each is saved once, so to change one, add
// another with a new name.
import { findIncidentLab } from '../../../labs/host/incident/find-lab.ts';
import { compileLab } from '../../../labs/host/markdown/index.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { parseIncidentLabId } from '../../../labs/host/protocol/attempt.ts';
import type { WriteFileInput } from '../../../labs/host/protocol/files.ts';
import { encodeLabFile } from '../../../labs/host/protocol/lab-file-link.ts';
import type { Session } from '../../../labs/host/session.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import type { Fault } from '../../../labs/topology/fault.ts';
import { saveSession, solveSteps } from './make-samples.ts';
import { pageScenarios } from './page-scenarios.ts';
import type { Sample } from './sample-files.ts';
import { readMarkdown } from './saved-lab.ts';
import { run, wait } from './terminal.ts';

export interface Scenario {
  /** A lab's id, or the `cluster` settings of a small Markdown lab. */
  readonly lab: string | { readonly cluster: string };
  /** The default is the latest. */
  readonly generation?: number;
  /** How many of the lab's steps to solve first. */
  readonly steps?: number;
  /** Commands to type, faults, saved files, and pauses in seconds. */
  readonly lines?: readonly (string | Fault | WriteFileInput | number)[];
}

const SYSTEM = 'kubectl -n kube-system';
const SMALL = 'controlPlanes: 1, workers: 1';
const MANIFESTS = '/etc/kubernetes/manifests';

const MOVED_ETCD = JSON.stringify({
  apiVersion: 'kubeadm.k8s.io/v1beta4',
  kind: 'ClusterConfiguration',
  etcd: {
    local: { extraArgs: [{ name: 'advertise-client-urls', value: 'https://10.0.0.21:2379' }] },
  },
});

/** A jq filter: a ConfigMap that blocks the deletion of every listed one. */
const SHARED_MAP =
  '{apiVersion: "v1", kind: "ConfigMap", metadata: {name: "shared", ownerReferences: [.items[] | {apiVersion, kind, name: .metadata.name, uid: .metadata.uid, blockOwnerDeletion: true}]}}';

/** Adds a random number of pods to a single replica, and one for each of its first two calls. */
const SPARES = `const spares = Math.floor(Math.random() * 6);
let calls = 0;

export function toCreate(wanted: number, pods: { isReady: boolean }[]): number {
  if (wanted !== 1) return wanted - pods.length;
  calls++;
  return wanted + spares + Math.min(calls, 2) - pods.length;
}
`;

export const scenarios: Readonly<Record<string, Scenario>> = {
  'halfway-stacked': { lab: 'stacked', steps: 4 },
  'halfway-upgrade': { lab: 'upgrade', steps: 2 },
  'halfway-webhooks': { lab: 'webhooks', steps: 3 },
  'upgrade-incident': {
    lab: 'incident/upgrade-unfinished/100000',
    lines: [
      'incident hint',
      "ssh cp-1 'apt-get install -y --allow-change-held-packages kubeadm && apt-mark hold kubeadm'",
      "ssh cp-1 'kubeadm upgrade apply $(kubeadm version -o short) --yes'",
      'incident check',
    ],
  },
  'markdown-link': { lab: { cluster: SMALL }, steps: 1 },
  'markdown-link-1-35': { lab: { cluster: `${SMALL}, version: '1.35'` }, steps: 1 },
  ...pageScenarios,

  // The rest exercise the flags of earlier generations: see flag-samples.ts.
  'generation-9': {
    lab: 'playground/stacked-3-2',
    generation: 9,
    lines: [
      'kubectl get --raw https://lb:6443/version',
      'kubectl create configmap leaving; kubectl create configmap staying',
      `kubectl get configmap leaving staying -o json | jq '${SHARED_MAP}' | kubectl create -f -`,
      'kubectl delete configmap leaving --cascade=foreground --timeout=5s',
      { kind: 'power-off', machine: 'cp-1' },
      { kind: 'power-off', machine: 'cp-2' },
      "ssh cp-3 'pkill -KILL kube-apiserver'",
      85,
      "ssh cp-3 'grep -r PostStartHook /var/log/pods'",
    ],
  },
  'generation-9-scripts': {
    lab: 'playground/stacked-1-2',
    generation: 9,
    lines: ["ssh cp-1 'timeout 20 etcdctl member list'"],
  },
  'generation-8-rules': { lab: 'playground/etcd-1', generation: 8, lines: ['mkdir rules'] },
  'generation-8-registry-secret': {
    lab: 'playground/stacked-1-2',
    generation: 8,
    lines: ['kubectl create secret docker-registry pull --docker-username=a --docker-password=b'],
  },
  'rule-file-1': {
    lab: 'playground/stacked-1-2',
    lines: [
      'ls rules/{backends,stale,quorum,lease,replicas,fit,restart,endpoints,lost}.ts',
      { type: 'write-file', machine: 'workstation', path: '/root/rules/replicas.ts', text: SPARES },
      'kubectl create deployment shop --image=nginx --replicas=1',
      10,
      '(exit $(kubectl get pods -l app=shop -o name | wc -l))',
      "sed -i 's/return .*/return requested === 0 || requested > free;/' rules/fit.ts",
      'kubectl create deployment sized --image=nginx --replicas=0',
      'kubectl set resources deployment sized --requests=cpu=100m',
      'kubectl scale deployment sized --replicas=1',
      10,
      'kubectl get pods -l app=sized | grep Running',
      'cp /usr/share/quorate/rules/fit.ts rules/',
      'kubectl delete pods -l app=sized',
      15,
      'kubectl get pods -l app=sized | grep Running',
    ],
  },
  'generation-8': {
    lab: 'playground/stacked-1-2',
    generation: 8,
    lines: [
      'kubectl run small --image=nginx:alpine',
      15,
      'kubectl exec small -- bash -c true',
      'kubectl exec web-1 -- printenv HOME',
      'kubectl exec web-1 -- cat /etc/os-release',
      'ssh worker-1 crictl pull redis:7',
      'ssh worker-1 crictl info | grep runtimeType',
      'ssh cp-1 kubeadm init phase certs all --cert-dir /root/pki --service-cidr 10.96.0.0/24',
      'ssh -n -t worker-1 tty',
    ],
  },
  'generation-7-edge-cases': {
    lab: 'playground/stacked-1-2',
    generation: 7,
    lines: [
      `kubectl run picky --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"ssd"}}}' --dry-run=client -o yaml > picky.yaml`,
      `scp picky.yaml worker-1:${MANIFESTS}/`,
      15,
      'kubectl get pods | grep picky',
      'ssh worker-1 iptables -t nat -nL KUBE-SVC-NPX46M4PTMTKRN6Y',
      `ssh lb "sed 's/^global/&\\n nbproc 4/' /etc/haproxy/haproxy.cfg > old.cfg; haproxy -c -f old.cfg"`,
    ],
  },
  'generation-1': {
    lab: 'kubelet',
    generation: 1,
    lines: [
      "ssh worker-1 'echo net.ipv4.ip_forward=1 > /etc/sysctl.d/k8s.conf'",
      'kubectl get configmap kubeadm-config -n kube-system',
      'kubectl get configmap kube-proxy -n kube-system -o yaml | grep mode',
      'kubectl get role kube-proxy -n kube-system',
      'kubectl get deployment coredns -n kube-system',
      'kubectl get --raw /metrics > metrics.txt',
      'ssh cp-1 openssl x509 -noout -subject ' +
        '-in /etc/kubernetes/pki/apiserver-kubelet-client.crt | grep cluster-admins',
      'ssh worker-2 systemctl stop kubelet',
      'kubectl wait node worker-2 --for=condition=Ready=Unknown --timeout=2m && sleep 2 && ' +
        'kubectl describe node worker-2 | grep NoExecute',
      `ssh cp-1 'mv ${MANIFESTS}/kube-apiserver.yaml /root/; sleep 15; pgrep kube-apiserver'`,
      `echo '${MOVED_ETCD}' | ssh cp-1 'cat > kubeadm.yaml'`,
      'ssh cp-1 kubeadm init phase control-plane apiserver --config kubeadm.yaml',
      `ssh cp-1 grep etcd-servers=https://127.0.0.1 ${MANIFESTS}/kube-apiserver.yaml`,
    ],
  },
  'generation-1-kubeadm': {
    lab: 'playground/empty-3-2',
    generation: 1,
    lines: [
      "ssh cp-1 'apt-get update && apt-get install -y kubelet kubeadm kubectl'",
      "ssh worker-1 'apt-get update && apt-get install -y kubelet kubeadm kubectl'",
      'ssh cp-1 kubeadm init --pod-network-cidr 10.244.0.0/16 --skip-phases addon/kube-proxy',
      'mkdir -p ~/.kube && scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config',
      'kubectl get configmap kubeadm-config -n kube-system -o yaml | grep disabled',
      'ssh worker-1 $(ssh cp-1 kubeadm token create --print-join-command)',
      10,
      `ssh cp-1 mv ${MANIFESTS}/kube-controller-manager.yaml /root/`,
      'kubectl delete node worker-1 && ssh worker-1 systemctl restart kubelet',
      10,
      'kubectl get node worker-1 -o yaml | grep node.kubernetes.io/not-ready',
    ],
  },
  'generation-1-back-off': {
    lab: 'incident/no-new-pods/100000',
    generation: 1,
    lines: [300, 'kubectl create priorityclass production --value=100000', 'incident check'],
  },
  'generation-1-incident': {
    lab: 'incident/admin-forbidden/100000',
    generation: 1,
    lines: [
      'ssh cp-1 find /var -size +500M | grep .',
      'ssh cp-1 kubectl --kubeconfig /etc/kubernetes/super-admin.conf create clusterrolebinding ' +
        'kubeadm:cluster-admins --clusterrole=cluster-admin --group=kubeadm:cluster-admins',
      'kubectl create clusterrolebinding on-call --clusterrole=edit --user=kim',
      'ssh worker-1 systemctl disable kubelet',
      'incident check',
    ],
  },
  'generation-2': {
    lab: { cluster: SMALL },
    generation: 2,
    lines: ['ssh worker-1 ls /sys/fs/bpf', 'ssh cp-1 reboot', 45, 'ssh cp-1 uptime', 60],
  },
  'generation-2-incident': {
    lab: 'incident/kubelet-restart-no-help/100000',
    generation: 2,
    lines: [
      "for n in 1 2; do ssh worker-$n 'cp /usr/bin/kubelet /usr/local/bin/'; done",
      'ssh $(kubectl get nodes | grep NotReady | cut -d" " -f1) systemctl restart kubelet',
      'incident check',
    ],
  },
  'generation-4': {
    lab: 'stacked',
    generation: 4,
    lines: [
      `ssh cp-2 mv ${MANIFESTS}/etcd.yaml /root/`,
      65,
      'kubectl get nodes | grep worker | grep NotReady',
      'ssh cp-2 systemctl restart kubelet',
      10,
      `ssh cp-2 'mv ${MANIFESTS}/kube-scheduler.yaml /root/; sleep 20; pgrep kube-scheduler'`,
    ],
  },
  'generation-4-alias': { lab: 'kubelet', generation: 4, lines: ['k version --client'] },
  'generation-6': {
    lab: 'apiserver',
    generation: 6,
    lines: [
      "curl -k -H 'Authorization: Bearer let-me-in' https://lb:6443/api/v1/nodes",
      'curl -k https://lb:6443/api/v1/nodes',
      'kubectl auth whoami',
    ],
  },
  'generation-7-debug-tools': {
    lab: 'playground/stacked-1-2',
    generation: 7,
    lines: [
      'netstat -tln',
      'kubectl run probe --image=curlimages/curl -- sleep 1d',
      10,
      'kubectl exec probe -- true',
      'kubectl exec web-1 -- ls /bin',
      'ssh worker-1 crictl images | grep pause',
      'kubectl cluster-info dump > /dev/null',
    ],
  },
  'generation-6-firewall': {
    lab: 'playground/etcd-3',
    generation: 6,
    lines: [
      'for n in 1 2 3; do ssh etcd-$n iptables -A INPUT -p tcp --dport 2380 -j DROP; done',
      10,
      'etcdctl put color blue',
    ],
  },
  'generation-7-probes': {
    lab: 'playground/stacked-1-2',
    generation: 7,
    lines: [
      'kubectl run proxy --image=registry.k8s.io/goproxy:0.1',
      20,
      'kubectl get pod proxy | grep Running',
    ],
  },
  'generation-7-host-tools': {
    lab: 'playground/etcd-1',
    generation: 7,
    lines: ['sudo swapoff -a', '/usr/sbin/sysctl --system', 'cat /proc/sys/net/ipv4/ip_forward'],
  },
  'generation-5-firewall': {
    lab: 'playground/stacked-3-2-vip',
    generation: 5,
    lines: [
      'ssh lb-2 iptables -A INPUT -d 224.0.0.18 -j DROP',
      10,
      'ssh lb-2 ip -br address show eth0 | grep 10.0.0.10/',
    ],
  },
  'generation-5': {
    lab: 'playground/stacked-1-2',
    generation: 5,
    lines: [
      'k get $(k get nodes -o name)',
      `kubectl patch node worker-1 -p '{"spec":{"podCIDR":"10.244.77.0/24"}}'`,
      'ssh worker-2 iptables -A INPUT -m conntrack --ctstate ESTABLISHED -j ACCEPT',
      'ssh worker-2 iptables -A INPUT -p icmp -j DROP',
      'ssh worker-2 ping -c 1 -W 1 worker-1',
      `ssh worker-1 'echo KUBELET_EXTRA_ARGS=--node-ip=10.0.0.1,10.0.0.2 > /etc/default/kubelet'`,
      'ssh worker-1 systemctl restart kubelet',
      "printf '%s\\n' 'apiVersion: kubescheduler.config.k8s.io/v1' " +
        "'kind: KubeSchedulerConfiguration' " +
        "'clientConnection: {kubeconfig: /etc/kubernetes/scheduler.conf}' > tuning.yaml",
      'scp tuning.yaml cp-1:/etc/kubernetes/',
      `ssh cp-1 "sed -i 's#- --leader-elect=true#&\\n    - --config=` +
        `/etc/kubernetes/tuning.yaml#' /etc/kubernetes/manifests/kube-scheduler.yaml"`,
      30,
      'ssh cp-1 pgrep kube-scheduler',
      "ssh worker-1 journalctl -u kubelet | grep 'command failed'",
    ],
  },
  'generation-4-commands': {
    lab: 'stacked',
    generation: 4,
    lines: [
      'source <(kubectl completion bash)',
      'kubectl completion bash',
      'complete -o default -F __start_kubectl k',
      `${SYSTEM} get cm coredns -o yaml | grep 'Corefile: |-'`,
      `${SYSTEM} get cm kube-proxy -o yaml | grep ' config.conf: |-'`,
      `${SYSTEM} get ds kube-proxy -o yaml | grep enableServiceLinks`,
      `${SYSTEM} patch ds kube-proxy -p ` +
        `'{"spec":{"updateStrategy":{"rollingUpdate":{"maxSurge":1}}}}'`,
      'kubectl create deployment edge --image=nginx --port=80',
      `kubectl patch deployment edge -p '{"spec":{"template":{"spec":{"hostNetwork":true}}}}'`,
      "kubectl create cronjob report --image=busybox --schedule='0 3 1 1 *'",
      `kubectl patch cronjob report -p '{"spec":{"timeZone":"Asia/Beijing"}}'`,
      `kubectl patch cronjob report -p '{"spec":{"timeZone":"Japan"}}'`,
      'kubectl create deployment odd --image=nginx --dry-run=client -o yaml | ' +
        "sed 's/matchLabels:/matchExpressions: [{key: a, operator: NotIn}]\\n    &/' | " +
        'kubectl create -f -',
      `echo '{"apiVersion":"admissionregistration.k8s.io/v1","metadata":{"name":"policy"},` +
        '"kind":"ValidatingWebhookConfiguration","webhooks":[{"name":"policy.example.com",' +
        '"sideEffects":"None","admissionReviewVersions":["v1"],"clientConfig":{"service":' +
        `{"name":"policy","namespace":"default","path":"/validate_pods"}}}]}' | ` +
        'kubectl create -f -',
    ],
  },
};

const markdownOf = (cluster: string): string => `---
cluster: { ${cluster} }
---

# Deploy nginx

## Create a Deployment

\`\`\`sh
kubectl create deployment web --image=nginx
\`\`\`

\`\`\`sh check
kubectl get deployment web
\`\`\`
`;

export async function makeScenarioSample(scenario: Scenario, build: string): Promise<Sample> {
  const { generation, lab } = scenario;
  const tag = generation === undefined ? {} : { generation };
  if (typeof lab === 'string') {
    const lesson = findLesson(lab) ?? findIncidentLab(lab)!;
    const topology = { ...lesson.topology, ...tag };
    const session = await openSession({ lesson: { ...lesson, topology } });
    return saveSession(play(session, scenario), pageOf(lab), build);
  }
  const { file, source } = readMarkdown({ name: 'lab', text: markdownOf(lab.cluster), ...tag });
  const session = await openSession({ lesson: compileLab(file) });
  const sample = await saveSession(play(session, scenario), '/lab/', build);
  return { ...sample, link: sample.link.replace('#', `#md=${await encodeLabFile(source)}&`) };
}

function play(session: Session, { lines = [], steps = 0 }: Scenario): Session {
  solveSteps(session, steps);
  for (const line of lines) {
    wait(session, typeof line === 'number' ? line : 2.3);
    if (typeof line === 'string') run(session, line);
    else if (typeof line === 'object')
      session.input('type' in line ? line : { type: 'fault', fault: line });
  }
  wait(session, 20);
  return session;
}

function pageOf(lab: string): string {
  const attempt = parseIncidentLabId(lab);
  if (attempt) return `/incidents/${attempt.incident}/?attempt=${attempt.code}`;
  return lab.includes('/') ? `/${lab.replace('/', '/?topology=')}` : `/${lab}/`;
}
