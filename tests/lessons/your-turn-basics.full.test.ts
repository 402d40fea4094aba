/* Other valid solutions, and tempting wrong ones, for the tasks from /wish/ to /lifecycle/. */
import { testAttempts } from './your-turn.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const stop = (pod: string): string => `ssh cp-1 mv ${MANIFESTS}/${pod}.yaml /root/; sleep 10`;
const create = (name: string, replicas = 1): string =>
  `kubectl create deployment ${name} --image=nginx --replicas=${replicas}; sleep 8`;
const patchPod = (name: string, spec: object): string =>
  `kubectl patch deployment ${name} -p '${JSON.stringify({ spec: { template: { spec } } })}'`;
const runningPod = (app: string): string =>
  `$(kubectl get pods -l app=${app} | grep Running | head -1 | cut -d ' ' -f 1)`;

const deleteNews = `kubectl delete pod ${runningPod('news')}; sleep 2`;
testAttempts('wish', [
  {
    what: 'cordoning and freezing instead of stopping',
    lines: [
      create('news'),
      'kubectl cordon worker-1 worker-2; kubectl scale deployment news --replicas=2; sleep 2',
      'ssh cp-1 pkill -STOP kube-controller',
      'kubectl scale deployment news --replicas=3',
    ],
  },
  {
    what: 'deleting pods instead of scaling',
    lines: [
      create('news', 3),
      stop('kube-scheduler'),
      deleteNews,
      stop('kube-controller-manager'),
      deleteNews,
    ],
  },
  {
    what: 'stopping both components at once',
    lines: [
      create('news'),
      stop('kube-scheduler'),
      stop('kube-controller-manager'),
      'kubectl scale deployment news --replicas=3',
    ],
    refusal: '1 running, 0 without a node, 2 not created',
  },
  {
    what: 'a hand-made Pending pod',
    lines: [
      create('news'),
      stop('kube-scheduler'),
      stop('kube-controller-manager'),
      'kubectl scale deployment news --replicas=3; kubectl run news-2 --image=nginx -l app=news',
    ],
    refusal: 'by hand',
    needsCleanup: true,
  },
]);

const role = (verbs: string): string =>
  `kubectl create clusterrole pods --verb=${verbs} --resource=pods`;
const bind = (flags: string): string => `kubectl create rolebinding b -n kube-system ${flags}`;
const bindBob = bind('--clusterrole=pods --user=bob');
testAttempts('apiserver', [
  { what: 'a ClusterRole bound in the namespace', lines: [role('get,list,watch'), bindBob] },
  { what: 'no watch verb', lines: [role('get,list'), bindBob], refusal: 'still forbidden' },
  { what: 'every verb', lines: [role("'*'"), bindBob], refusal: 'more than read' },
  { what: 'the view role', lines: [bind('--clusterrole=view --user=bob')], refusal: 'than pods' },
  {
    what: 'a ClusterRoleBinding',
    lines: [
      role('list,watch'),
      'kubectl create clusterrolebinding b --clusterrole=pods --user=bob',
    ],
    refusal: 'every namespace',
    needsCleanup: true,
  },
  {
    what: 'a grant to all users',
    lines: [role('list,watch'), bind('--clusterrole=pods --group=system:authenticated')],
    refusal: 'every user',
    needsCleanup: true,
  },
]);

const copyToSecret = 'kubectl create secret generic smtp --from-literal=password=tr0ub4dor';
const copyToMap = 'kubectl create configmap smtp --from-literal=password=tr0ub4dor';
const removePassword = `kubectl patch configmap mailer -p '{"data":{"password":null}}'`;
const compact =
  "ssh cp-1 etcdctl compact $(ssh cp-1 etcdctl get x -w json | jq '.header.revision')";
testAttempts('etcd', [
  {
    what: 'moving the password to another ConfigMap',
    lines: [copyToMap, removePassword, compact],
    refusal: '`smtp` has the password too',
    needsCleanup: true,
  },
  {
    what: 'deleting that ConfigMap after compacting',
    lines: [copyToMap, removePassword, compact, 'kubectl delete configmap smtp'],
    refusal: 'an old revision of',
  },
  { what: 'moving it to an encrypted Secret', lines: [copyToSecret, removePassword, compact] },
  { what: 'patching and compacting', lines: [removePassword, compact] },
  { what: 'compacting too early', lines: [compact, removePassword], refusal: 'etcd still has it' },
  {
    what: 'deleting the ConfigMap',
    lines: ['kubectl delete configmap mailer', compact],
    refusal: 'still needs `mailer`',
    needsCleanup: true,
  },
]);

const CONTROL_PLANE = 'node-role.kubernetes.io/control-plane';
const tolerations = [{ key: CONTROL_PLANE, operator: 'Exists' }];
const nodeSelectorTerms = [{ matchExpressions: [{ key: CONTROL_PLANE, operator: 'Exists' }] }];
const nodeAffinity = { requiredDuringSchedulingIgnoredDuringExecution: { nodeSelectorTerms } };
testAttempts('scheduler', [
  {
    what: 'node affinity',
    lines: [create('audit'), patchPod('audit', { tolerations, affinity: { nodeAffinity } })],
  },
  {
    what: 'nodeName',
    lines: [create('audit'), patchPod('audit', { nodeName: 'cp-1' })],
    refusal: 'bypasses the scheduler',
  },
  {
    what: 'removing the taint',
    lines: [
      `kubectl taint node cp-1 ${CONTROL_PLANE}-`,
      create('audit'),
      patchPod('audit', { affinity: { nodeAffinity } }),
    ],
    refusal: 'open to every pod',
    needsCleanup: true,
  },
  {
    what: 'cordoning the workers',
    lines: [
      'kubectl cordon worker-1 worker-2',
      create('audit'),
      patchPod('audit', { tolerations }),
    ],
    refusal: 'off the workers',
  },
]);

testAttempts('controllers', [
  {
    what: 'removing the template hash label',
    lines: [`kubectl label pod ${runningPod('shop')} pod-template-hash-`],
  },
  {
    what: 'removing the owner reference',
    lines: [`kubectl patch pod ${runningPod('shop')} -p '{"metadata":{"ownerReferences":null}}'`],
    refusal: 'still belongs',
  },
  { what: 'a new pod', lines: ['kubectl run shop-copy --image=nginx'], refusal: 'the originals' },
]);

const removeFinalizer =
  'kubectl patch configmap dns-record -n staging --type=json ' +
  `-p '[{"op":"remove","path":"/metadata/finalizers"}]'`;
testAttempts('rollouts', [
  { what: 'releasing the object first', lines: [removeFinalizer, 'kubectl delete ns staging'] },
  {
    what: 'forcing the namespace out',
    lines: [
      'kubectl delete ns staging --timeout=15s',
      'ssh cp-1 etcdctl del /registry/namespaces/staging',
    ],
    refusal: 'left an object in etcd',
    needsCleanup: true,
  },
]);

const staticPodOn = (node: string, verb = 'run'): string =>
  `kubectl ${verb} status --image=nginx --dry-run=client -o json | ` +
  `ssh ${node} 'cat > ${MANIFESTS}/page.json'; sleep 10`;
testAttempts('kubelet', [
  {
    what: 'a pod that never restarts',
    lines: [staticPodOn('worker-2', 'run --restart=Never')],
    refusal: 'would stay down',
  },
  {
    what: 'a Deployment as a static manifest',
    lines: [staticPodOn('worker-2', 'create deployment')],
    refusal: 'its journal says why',
  },
  { what: 'a JSON manifest', lines: [staticPodOn('worker-2')] },
  { what: 'the wrong node', lines: [staticPodOn('cp-1')], refusal: 'not `worker-2`' },
  {
    what: 'a Deployment',
    lines: [create('status'), patchPod('status', { nodeName: 'worker-2' })],
    refusal: 'from the API server',
  },
]);

const editEtcd = (script: string): string =>
  `ssh cp-1 "sed -i '${script}' ${MANIFESTS}/etcd.yaml"; sleep 40`;
const indent = editEtcd('s/^ *- --quota/    - --quota/');
testAttempts('runtime', [
  { what: 'one mistake at a time, in GiB', lines: [indent, editEtcd('s/4GB/4294967296/')] },
  { what: 'only the indentation', lines: [indent], refusal: 'can read the manifest now' },
  {
    what: 'only the unit',
    lines: [editEtcd('s/4GB/4000000000/')],
    refusal: 'can’t read its manifest',
  },
  {
    what: 'reverting the edit',
    lines: [editEtcd('/4GB/d')],
    refusal: 'default quota',
    needsCleanup: true,
  },
  {
    what: 'too few zeros',
    lines: [editEtcd('s/.*4GB/    - --quota-backend-bytes=400000000/')],
    refusal: '`400000000` bytes',
  },
]);

const PAGE = '/usr/share/nginx/html/index.html';
const probeSite = (probes: object): string[] => [
  create('site'),
  `${patchPod('site', { containers: [{ name: 'nginx', ...probes }] })}; sleep 8`,
  `kubectl exec deploy/site -- rm ${PAGE}`,
  ...Array.from({ length: 10 }, () => 'sleep 2'),
];
const often = { periodSeconds: 2 };
testAttempts('lifecycle', [
  {
    what: 'an exec probe',
    lines: probeSite({ livenessProbe: { ...often, exec: { command: ['cat', PAGE] } } }),
  },
  {
    what: 'a readiness probe',
    lines: probeSite({ readinessProbe: { ...often, httpGet: { port: 80 } } }),
    refusal: 'doesn’t repair',
  },
  {
    what: 'a TCP probe',
    lines: probeSite({ livenessProbe: { ...often, tcpSocket: { port: 80 } } }),
    refusal: 'No probe has restarted',
  },
  {
    what: 'a probe that always fails',
    lines: probeSite({ livenessProbe: { ...often, httpGet: { port: 8080 } } }),
    refusal: 'has to stay up',
  },
]);
