/* One cluster for the whole file: each test continues from the one before it. */
import { beforeAll, expect, test } from 'vitest';
import { groupVersionOf, inertKinds, kinds } from '../../../labs/cluster/api/index.ts';
import { openObservedCluster, type ObservedLab } from '../../observers/observed-lab.ts';
import { backend, samples, template } from './inert-objects.ts';

let lab: ObservedLab;

const sh = (line: string): string => lab.sh(`{ ${line}\n} 2>&1`).join('\n');

function apply(kind: string, fields: object, flags = ''): string {
  const apiVersion = groupVersionOf(kinds.find((one) => one.kind === kind)!);
  const object = JSON.stringify({ apiVersion, kind, metadata: { name: 'x' }, ...fields });
  return sh(`echo '${object}' | kubectl apply ${flags} -f -`);
}

const ingress = (rule: object, more = {}) => ({ spec: { rules: [rule], ...more } });
const egress = (rule: object) => ({ spec: { egress: [rule] } });
const hook = { name: 'a.b.c', sideEffects: 'None', admissionReviewVersions: ['v1'] };
const webhook = (fields: object) => ({ webhooks: [{ ...hook, ...fields }] });
const ports = [{ port: 80 }];

beforeAll(async () => {
  lab = await openObservedCluster('stacked-1-2');
  sh('kubectl create ns team; kubectl config set-context --current --namespace=team');
});

test('reads and dry runs don’t make controllers start watching a kind', () => {
  const usedKinds = (): string => sh('kubectl get --raw /apis/lab.quorate/v1/usedkinds');
  sh('kubectl get all,ingress');
  apply('RuntimeClass', { handler: 'runsc' }, '--dry-run=server');
  expect(usedKinds()).toContain('"items":[]');
  apply('Ingress', samples['Ingress']![0]);
  expect(usedKinds()).toContain('"name":"ingresses.networking.k8s.io"');
  expect(sh('kubectl api-resources')).not.toContain('usedkinds');
});

// flow-control.test.ts covers its two kinds, both where they're inert and where they aren't.
test.each(inertKinds.filter(({ group }) => !group.startsWith('flowcontrol.')))(
  'a $kind is stored, with a warning if it’s inert, listed and explained',
  ({ kind, plural }) => {
    const [fields, cells] = samples[kind]!;
    // An extension of the API server acts on these, so they get no warning.
    const isActive = kind.endsWith('WebhookConfiguration');
    const warning = `Warning: the lab stores ${kind} objects, but nothing in it acts on them\n`;
    expect(apply(kind, { ...fields, metadata: { name: 'x', labels: { a: 'b' } } })).toMatch(
      new RegExp(`^${isActive ? '' : warning}.*/x c`),
    );
    const row = sh(`kubectl get ${plural} --no-headers`).split(/ +/);
    expect(
      row
        .slice(1)
        .filter((cell) => !/^\d+s$/.test(cell))
        .join(' '),
    ).toBe(cells);
    expect(sh(`kubectl explain ${plural}`)).toMatch(
      /DESCRIPTION:\n +[^<\s].*metadata\t<ObjectMeta>/s,
    );
  },
);

test.each([
  ['Ingress', { spec: { backend } }, 'unknown field "spec.backend"'],
  ['RuntimeClass', { handler: 5 }, 'cannot unmarshal number into Go struct field'],
  ['RuntimeClass', {}, 'handler: Required value'],
  [
    'Ingress',
    { spec: { rules: [{ http: { paths: [{ path: '/', backend }] } }] } },
    'spec.rules[0].http.paths[0].pathType: Required value: pathType must be specified',
  ],
  ['NetworkPolicy', { spec: { policyTypes: ['ingress'] } }, 'Unsupported value: "ingress"'],
  ['NetworkPolicy', { spec: { egress: [{ to: [{}] }] } }, 'must specify a peer'],
  ['MutatingWebhookConfiguration', { webhooks: [{ name: 'a.b.c' }] }, 'sideEffects: Required'],
  ['Ingress', ingress({ host: '10.0.0.1' }), 'must be a DNS name, not an IP address'],
  ['Ingress', ingress({}, { tls: [{ hosts: ['$HOST'] }] }), 'spec.tls[0].hosts[0]: Invalid value'],
  [
    'Ingress',
    ingress({ http: { paths: [{ path: '//', pathType: 'Prefix', backend }] } }),
    "must not contain '//'",
  ],
  [
    'NetworkPolicy',
    egress({ ports: [{ port: 90, endPort: 80 }] }),
    'greater than or equal to `port`',
  ],
  [
    'NetworkPolicy',
    egress({ to: [{ ipBlock: { cidr: '10.0.0.300/8' } }] }),
    'must be a valid CIDR',
  ],
  [
    'NetworkPolicy',
    egress({ to: [{ ipBlock: { cidr: '10.0.0.0/8', except: ['11.0.0.0/16'] } }] }),
    'strict subset',
  ],
  ['MutatingWebhookConfiguration', webhook({ timeoutSeconds: 60 }), 'between 1 and 30 seconds'],
  [
    'MutatingWebhookConfiguration',
    webhook({ clientConfig: { url: 'http://a' } }),
    'only allowed URL scheme',
  ],
  [
    'MutatingWebhookConfiguration',
    webhook({ rules: [{ operations: ['create'] }] }),
    'Unsupported value: "create"',
  ],
  [
    'ValidatingAdmissionPolicyBinding',
    { spec: { validationActions: ['Deny', 'Warn'] } },
    'both Deny and Warn',
  ],
  [
    'LimitRange',
    { spec: { limits: [{ type: 'Pod', max: { cpus: '1' } }] } },
    'must be a standard resource',
  ],
  ['Service', { spec: { ports, ipFamilies: ['IPv6'] } }, 'not configured on this cluster'],
  [
    'Service',
    { spec: { ports, ipFamilyPolicy: 'RequireDualStack' } },
    'not configured for dual-stack',
  ],
  ['ReplicationController', {}, 'spec.selector: Required value'],
])('rejects an invalid %s with the fields %j', (kind, fields, message) => {
  expect(apply(kind, { ...fields, metadata: { name: 'bad' } })).toContain(message);
});

test('kubectl describe spells out what a NetworkPolicy allows', () => {
  const to = [{ ipBlock: { cidr: '0.0.0.0/0', except: ['10.0.0.0/8'] } }];
  apply('NetworkPolicy', { ...egress({ ports, to }), metadata: { name: 'out' } });
  expect(sh('kubectl describe netpol out; kubectl delete netpol out')).toContain(
    [
      '  Allowing ingress traffic:',
      '    <none> (Selected pods are isolated for ingress connectivity)',
      '  Allowing egress traffic:',
      '    To Port: 80/TCP',
      '    To:',
      '      IPBlock:',
      '        CIDR: 0.0.0.0/0',
      '        Except: 10.0.0.0/8',
      '  Policy Types: Ingress, Egress',
    ].join('\n'),
  );
});

test('kubectl create ingress groups the rules by host', () => {
  sh(
    'kubectl create ingress shop --rule=a.example/*=web:80,tls=cert --rule=a.example/api=api:http',
  );
  expect(sh('kubectl get ing shop')).toMatch(/shop +<none> +a.example +80, 443/);
  expect(sh(`kubectl get ing shop -o jsonpath='{..pathType}'`)).toBe('Prefix Exact');
  expect(sh('kubectl describe ing shop')).toMatch(
    /cert terminates a.example\n.*\/api +api:http \(<error: services "api" not found>\)/s,
  );
  expect(sh('kubectl create ingress bad --rule=web:80')).toContain('rule web:80 is invalid');
});

test('a ReplicationController runs, scales and exposes only its own pods', () => {
  sh('kubectl run bystander --image=nginx');
  apply('ReplicationController', { spec: { replicas: 2, template } });
  sh('kubectl scale rc x --replicas=3; kubectl expose rc x; sleep 20');
  expect(sh('kubectl get rc -o wide')).toMatch(/x +3 +3 +3 +\S+ +web +nginx +app=old/);
  expect(sh('kubectl get rc x --subresource=scale')).toMatch(/DESIRED +AVAILABLE +AGE\nx +3 +3 /);
  expect(sh('kubectl get rc --subresource=scale')).toContain('when bulk resources are specified');
  expect(sh('kubectl describe rc x')).toMatch(/3 Running.*replication-controller +Created pod/s);
  expect(sh('kubectl get service x -o jsonpath={.spec.selector}')).toBe('{"app":"old"}');
  expect(sh('kubectl exec rc/x -- hostname')).toMatch(/^x-/);
  sh('kubectl delete rc x; sleep 10');
  expect(sh('kubectl get pods -o name')).toBe('pod/bystander');
});

test('garbage collection and namespace deletion cover these kinds after a restart', () => {
  const uid = sh('kubectl get ingress shop -o jsonpath={.metadata.uid}');
  const ownerReferences = [
    { apiVersion: 'networking.k8s.io/v1', kind: 'Ingress', name: 'shop', uid },
  ];
  apply('NetworkPolicy', { metadata: { name: 'owned', ownerReferences } });
  const manifests = '/etc/kubernetes/manifests';
  sh(`ssh cp-1 'mv ${manifests}/kube-* .; sleep 30; mv kube-* ${manifests}'; sleep 60`);
  sh('kubectl delete ingress shop; sleep 2');
  expect(sh('kubectl get netpol -o name')).toBe('networkpolicy.networking.k8s.io/x');
  sh('kubectl delete ns team');
  expect(sh('kubectl get ing,netpol,podtemplates,resourceclaims -A')).toBe('No resources found');
});

test('a quota created after an etcd restore is still enforced once the API server restarts', () => {
  const pki = '/etc/kubernetes/pki/etcd';
  const keys = `--cacert ${pki}/ca.crt --cert ${pki}/server.crt --key ${pki}/server.key`;
  sh(
    `ssh cp-1 'etcdctl ${keys} snapshot save s.db && etcdutl snapshot restore s.db --data-dir /r'`,
  );
  sh('kubectl -n default create quota lost --hard=pods=0');
  const manifest = '/etc/kubernetes/manifests/etcd.yaml';
  sh(`ssh cp-1 'sed -i "s#path: /var/lib/etcd\\$#path: /r#" ${manifest}'; sleep 60`);
  sh('kubectl -n default create quota kept --hard=pods=0');
  expect(sh('ssh cp-1 "grep -r UsedKind /var/log/pods"')).toBe('');
  sh(`ssh cp-1 'crictl stop $(crictl ps -q --name kube-apiserver)'; sleep 90`);
  expect(sh('kubectl -n default get quota -o name')).toBe('resourcequota/kept');
  expect(sh('kubectl -n default run late --image=nginx')).toContain('exceeded quota: kept');
});
