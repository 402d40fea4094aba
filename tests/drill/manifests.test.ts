import { describe, expect, test } from 'vitest';
import { formatWorkload, type Workloads } from '../../labs/designer/workloads.ts';
import { MANIFEST_BYTES_MAX, readManifests } from '../../labs/drill/manifests/index.ts';
import type { ManifestsReply } from '../../labs/host/protocol/drill.ts';

const WEB = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
spec:
  replicas: 2
  selector:
    matchLabels: {app: "web"}
  template:
    metadata:
      labels: {app: web}
    spec:
      containers:
      - name: web
        image: nginx
`;

const withPod = (...lines: string[]): string => WEB + lines.map((one) => `      ${one}\n`).join('');
const join = (...documents: string[]): string => documents.join('\n---\n');
const object = (apiVersion: string, kind: string, name: string, rest = ''): string =>
  `apiVersion: ${apiVersion}\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}`;
const budget = (version: string, spec: string): string =>
  object(`policy/${version}`, 'PodDisruptionBudget', 'web', `spec: {${spec}}`);
const autoscaler = object(
  'autoscaling/v2',
  'HorizontalPodAutoscaler',
  'web',
  'spec: {minReplicas: 3, maxReplicas: 5, scaleTargetRef: {kind: Deployment, name: web}}',
);

function reply(content: string | Uint8Array): ManifestsReply {
  const bytes = typeof content === 'string' ? new TextEncoder().encode(content) : content;
  return readManifests({ files: [{ name: 'app.yaml', bytes }] });
}

function read(content: string | Uint8Array): Workloads {
  const result = reply(content);
  if ('error' in result) throw new Error(result.error);
  return result.workloads;
}

const objectsOf = (text: string): unknown[] => read(text).objects.map((one) => JSON.parse(one));

describe('the same Deployment is read from', () => {
  const [json] = read(WEB).objects;
  const hook = 'metadata: {name: t, annotations: {helm.sh/hook: test}}\nspec: {containers: [{}]}';
  const owned =
    'metadata: {name: a, ownerReferences: [{kind: Deployment, name: web, controller: true}]}';
  test.each([
    ['CRLF with a byte order mark', `\ufeff${WEB.replaceAll('\n', '\r\n')}`],
    ['UTF-16', Buffer.from(`\ufeff${WEB}`, 'utf16le')],
    ['Latin-1', Buffer.from(`# café\n${WEB}`, 'latin1')],
    ['curly quotes', WEB.replace('"web"', '“web”')],
    ['non-breaking spaces', WEB.replaceAll('  ', '\u00a0 ')],
    ['Helm’s output', join('', '# Source: a', WEB, `apiVersion: v1\nkind: Pod\n${hook}`, '')],
    ['a code fence', `\`\`\`yaml\n${WEB}\`\`\`\n`],
    ['an indented code fence', `~~~\n${WEB}~~~`.replaceAll(/^/gm, '  ')],
    ['a value with a code fence', withPod('  args:', '  - |', '    ```', '    a: b: c')],
    ['JSON', json!],
    ['a JSON array', `[${json}]`],
    ['a List', `apiVersion: v1\nkind: List\nitems:\n- ${json}`],
    ['an export with its ReplicaSet', join(WEB, `apiVersion: apps/v1\nkind: ReplicaSet\n${owned}`)],
    ['a file with a Secret', join(object('v1', 'Secret', 'a', 'data: {a: Yg==}'), WEB)],
    [
      '8 MiB of YAML',
      join(
        object('apiextensions.k8s.io/v1', 'CustomResourceDefinition', 'a', 'a: b\n'.repeat(1.7e6)),
        WEB,
      ),
    ],
  ])('%s', (_, content) => expect(read(content)).toEqual(read(WEB)));
});

test.each([
  ['', 'There are no Kubernetes objects in app.yaml.'],
  [join(WEB, 'a: b\n c: d'), 'app.yaml:19: This isn’t valid YAML: mapping values'],
  [join(WEB, 'a:\n  - b\n c: d'), 'app.yaml:20: This isn’t valid YAML: did not find expected key'],
  ['{\n"a": 1,\n"b" 2 "c"}', 'app.yaml:3: This isn’t valid JSON'],
  [WEB.replace('  name', '\tname'), 'Indent with spaces, not tabs.'],
  ['```yaml\na: b\n c: d\n```', 'app.yaml:3: This isn’t valid YAML'],
  [WEB + WEB, 'app.yaml:17: This is a second `kind`'],
  [WEB.replace('2', '{{ .Values.replicas }}'), 'app.yaml:6: This is a template'],
  [`{{- if .Values.on }}\n${WEB}{{- end }}`, 'app.yaml:1: This is a template'],
  [WEB.replace('2', '${REPLICAS}'), 'app.yaml:1: This is a template'],
  [WEB.replace('name: web', 'name: web-{{ .Release.Name }}'), 'app.yaml:1: This is a template'],
  [
    `# Production\n${object('apps/v1', 'Deployment', 'web', 'spec: {replicas: 3}')}`,
    'app.yaml:2: Deployment default/web has no `containers`. If it’s a patch, use the output of',
  ],
  ['- {op: replace, path: /spec/replicas, value: 3}', 'app.yaml:1: This is a patch'],
  [object('kustomize.config.k8s.io/v1beta1', 'Kustomization', 'a'), 'This is a kustomization'],
  ['apiVersion: v2\nname: shop\nversion: 1.0.0', 'This is a Helm chart'],
  [WEB.replace('kind', 'Kind'), 'app.yaml:1: This object has no `kind`.'],
  ['\u001f\u008b\0', 'app.yaml:1: This isn’t UTF-8 text.'],
])('mistake %# is explained', (text, message) => {
  expect(reply(text)).toEqual({ error: expect.stringContaining(message) });
});

test('too much is refused unread', () => {
  const error = expect.stringContaining('over 16 MiB');
  expect(reply(new Uint8Array(MANIFEST_BYTES_MAX + 1))).toEqual({ error });
});

test('a pod keeps what decides its placement, and nothing secret', () => {
  const text = withPod(
    '  args: [--password=hunter2]',
    '  env: [{name: PASSWORD, value: hunter2}]',
    '  ports: [{containerPort: 80, hostPort: 80}, {containerPort: 81}]',
    '  resources: {requests: {cpu: 1}}',
    '  readinessProbe: {initialDelaySeconds: 30, httpGet: {port: 80, path: /hunter2}}',
    'initContainers: [{name: proxy, image: envoy, restartPolicy: Always}]',
    'serviceAccountName: web',
    'nodeSelector: {disk: ssd}',
    'volumes: [{name: key, secret: {secretName: key}}]',
    'affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution:',
    '  [{topologyKey: zone, labelSelector: {}, namespaceSelector: {}}]}}',
  );
  const image = 'registry.example.com/app';
  const term = { topologyKey: 'zone', labelSelector: {}, namespaces: ['default'] };
  expect(objectsOf(text)).toHaveProperty('0.spec.template.spec', {
    nodeSelector: { disk: 'ssd' },
    affinity: { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [term] } },
    initContainers: [{ name: 'proxy', image, restartPolicy: 'Always' }],
    containers: [
      {
        name: 'web',
        image,
        ports: [{ containerPort: 80, hostPort: 80 }],
        resources: { requests: { cpu: '1' } },
        readinessProbe: { exec: { command: ['true'] }, initialDelaySeconds: 30 },
      },
    ],
  });
});

test('what a workload depends on comes before it', () => {
  const text = join(
    withPod(
      'priorityClassName: high',
      'volumes: [{name: a, persistentVolumeClaim: {claimName: shared}},',
      '  {name: b, persistentVolumeClaim: {claimName: missing}}]',
    ),
    budget('v1beta1', 'minAvailable: 1, selector: {matchLabels: {app: web}}'),
    object('v1', 'PersistentVolumeClaim', 'shared', 'spec: {accessModes: [ReadWriteMany]}'),
    object('v1', 'ResourceQuota', 'pods', 'spec: {hard: {pods: 9}}'),
    object('v1', 'LimitRange', 'cpu', 'spec: {limits: [{type: Container, default: {cpu: 1}}]}'),
    object('scheduling.k8s.io/v1', 'PriorityClass', 'high', 'value: 9'),
  ).replaceAll(
    /^metadata:( \{|\n {2})/gm,
    (all) => `${all}namespace: shop${all.endsWith('{') ? ', ' : '\n  '}`,
  );
  expect(objectsOf(text)).toMatchObject([
    { kind: 'Namespace', metadata: { name: 'shop' } },
    { kind: 'PriorityClass', value: 9 },
    { kind: 'LimitRange' },
    { kind: 'ResourceQuota' },
    { kind: 'PodDisruptionBudget', apiVersion: 'policy/v1' },
    { metadata: { name: 'shared' }, spec: { storageClassName: 'nfs' } },
    { metadata: { name: 'missing' }, spec: { storageClassName: 'local' } },
    { kind: 'Deployment', spec: { template: { spec: { priorityClassName: 'high' } } } },
  ]);
  expect(read(text)).toMatchObject({ needsStorage: true, unjudged: [] });
});

test.each([
  ['', 3],
  ['replicas: 1', 3],
  ['replicas: 4', 3],
  ['replicas: 9', 3],
])('with an autoscaler, "%s" means %i replicas', (line, replicas) => {
  const text = join(WEB.replace('replicas: 2', line), autoscaler);
  expect(objectsOf(text)).toMatchObject([{ spec: { replicas } }]);
});

test.each([
  [WEB, false],
  [withPod('tolerations: [{operator: Exists}]'), true],
  [withPod('nodeName: cp-1'), true],
  [withPod('tolerations: [{operator: Exists}]').replace('Deployment', 'DaemonSet'), false],
])('workload %# may use the control plane or not', (text, mayUseControlPlane) => {
  expect(read(text)).toMatchObject({ mayUseControlPlane, unjudged: [] });
});

const web = 'Deployment default/web';

test.each([
  [object('batch/v1', 'Job', 'a'), 'Job default/a', 'runs to completion'],
  [object('monitoring.coreos.com/v1', 'Prometheus', 'k8s'), 'Prometheus k8s', 'controller'],
  [object('example.com/v1', 'ServiceMonitor', 'a'), 'ServiceMonitor a', 'controller'],
  [join(...[...'abcdef'].map((name) => object('a.io/v1', 'App', name))), 'App (6 objects)', ''],
  [object('apps/v1', 'Deploymnet', 'a'), 'Deploymnet a', 'no such kind'],
  [WEB.replace('apps/v1', 'extensions/v1beta1'), web, 'must be `apps/v1`'],
  [WEB.replace('2', '0'), web, 'no replicas'],
  [WEB.replace('2', '301'), web, 'at most 300 pods'],
  [WEB.replace('2', '"2"'), web, 'would refuse app.yaml:1: `json: cannot unmarshal string'],
  [WEB.replace('"web"', 'shop'), web, 'does not match template'],
  [
    WEB.replace('name: web', 'name: coredns\n  namespace: kube-system'),
    'Deployment kube-system/coredns',
    'its own',
  ],
])('case %# is listed as unjudged', (text, what, why) => {
  const unjudged = [{ what, why: expect.stringContaining(why) }];
  expect(read(text)).toMatchObject({ objects: [], names: [], unjudged });
});

test('the pod budget is shared, and an invalid budget isn’t dropped silently', () => {
  const large = WEB.replace('name: web', 'name: large').replace('2', '299');
  const invalid = budget('v1', 'minAvailable: 1, maxUnavailable: 1, selector: {}');
  const { names, unjudged } = read(join(WEB, large, invalid));
  expect(names.map(formatWorkload)).toEqual([web]);
  expect(unjudged.map(({ what }) => what)).toEqual([
    'Deployment default/large',
    'PodDisruptionBudget default/web',
  ]);
});

test.each([
  [join(WEB, WEB), `last definition was used: ${web} (app.yaml:1 and app.yaml:18).`],
  [join('Pulled: example.com/chart', WEB), 'were skipped: app.yaml:1.'],
  [withPod('securityContext: {new: 1}'), `securityContext.new in ${web}.`],
  [
    join(WEB, object('admissionregistration.k8s.io/v1', 'MutatingAdmissionPolicy', 'a')),
    'weren’t applied: a.',
  ],
  [withPod('priorityClassName: high'), 'default priority: high.'],
  [join(WEB, budget('v1', 'selector: {matchLabels: {app: wbe}}')), 'select none'],
  [join(WEB, object('monitoring.coreos.com/v1', 'ServiceMonitor', 'a')), 'out: ServiceMonitor.'],
  [
    join(WEB, object('admissionregistration.k8s.io/v1', 'ValidatingWebhookConfiguration', 'a')),
    'weren’t applied: a.',
  ],
])('case %# gets a warning', (text, warning) => {
  const { names, unjudged, warnings } = read(text);
  expect(warnings).toEqual([expect.stringContaining(warning)]);
  expect([names.length, unjudged.length]).toEqual([1, 0]);
});
