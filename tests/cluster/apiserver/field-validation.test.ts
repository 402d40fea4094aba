import { beforeAll, expect, test } from 'vitest';
import type { Status } from '../../../labs/cluster/api/index.ts';
import { ApiLab } from './harness.ts';

const pods = '/api/v1/namespaces/default/pods';
const maps = '/api/v1/namespaces/default/configmaps';
let lab: ApiLab;

beforeAll(() => {
  lab = new ApiLab('field-validation').start();
});

const container = { name: 'c', image: 'nginx:1.27' };

/** Dry-runs a pod with extra spec and container fields. Returns the errors, or 'created'. */
function refusal(spec: object, first: object = {}): string {
  const containers = [{ ...container, ...first }];
  const body = { metadata: { name: 'p' }, spec: { containers, ...spec } };
  const answer = lab.request('POST', pods, { body, query: { dryRun: 'All' } });
  const { details, message } = JSON.parse(answer.body) as Status;
  if (answer.status === 201) return 'created';
  const causes = details?.causes?.map((cause) => `${cause.field}: ${cause.message}`) ?? [message];
  return causes.join('\n');
}

const twice = '{"metadata": {"name": "a", "labels": {"a": "b", "a": "c"}}, "dta": {}}';
const faults = ['duplicate field "metadata.labels.a"', 'unknown field "dta"'];

test('fieldValidation rejects, warns about or ignores unknown and duplicate fields', () => {
  const post = (fieldValidation?: string): { status: number; said: string; warning: string } => {
    const query = { dryRun: 'All', ...(fieldValidation !== undefined && { fieldValidation }) };
    const { body, headers, status } = lab.request('POST', maps, { body: twice, query });
    const said = (JSON.parse(body) as Status).message ?? '';
    return { status, said, warning: headers['warning'] ?? '' };
  };
  const strict = post('Strict');
  expect(strict.status).toBe(400);
  expect(strict.said).toContain(`as a ConfigMap: strict decoding error: ${faults.join(', ')}`);
  const warning = faults.map((fault) => `299 - "${fault.replaceAll('"', '\\"')}"`).join(', ');
  expect(post('Warn')).toEqual({ status: 201, said: '', warning });
  expect(post()).toEqual(post('Warn'));
  expect(post('Ignore')).toEqual({ status: 201, said: '', warning: '' });
  expect(post('strict').said).toBe(
    'CreateOptions.meta.k8s.io "" is invalid: fieldValidation: Unsupported value: "strict": ' +
      'supported values: "", "Ignore", "Strict", "Warn"',
  );
});

test.each(['merge', 'strategic-merge', 'json'])('fieldValidation applies to a %s patch', (kind) => {
  lab.request('POST', maps, { body: { metadata: { name: kind }, data: { a: 'b' } } });
  const contentType = `application/${kind}-patch+json`;
  const operations = [{ op: 'add', path: '/dta', value: {} }];
  const body = kind === 'json' ? operations : { dta: {} };
  const patch = (fieldValidation: string) =>
    lab.request('PATCH', `${maps}/${kind}`, { body, contentType, query: { fieldValidation } });
  const strict = JSON.parse(patch('Strict').body) as Status;
  expect(strict).toMatchObject({ code: 422 });
  expect(strict.message).toMatch(/: strict decoding error: unknown field "dta"$/);
  expect(patch('Warn').headers['warning']).toBe('299 - "unknown field \\"dta\\""');
});

test.each([
  [
    { dnsPolicy: 'Foo' },
    'spec.dnsPolicy: Unsupported value: "Foo": supported values: ' +
      '"ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"',
  ],
  [{ containers: [] }, 'spec.containers: Required value'],
  [{ nodeName: 'A' }, /^spec\.nodeName: Invalid value: "A": a lowercase RFC 1123 subdomain must/],
  [{ volumes: [{ name: 'v', configMap: {} }] }, 'spec.volumes[0].configMap.name: Required value'],
  [
    { tolerations: [{ key: 'k', tolerationSeconds: 5 }] },
    `spec.tolerations[0].effect: Invalid value: "": effect must be 'NoExecute' when ` +
      '`tolerationSeconds` is set',
  ],
  [{ volumes: [{ name: 'v' }] }, 'created'],
] as const)('gives the expected validation result for a pod with %j', (spec, why) => {
  expect(refusal(spec)).toMatch(why);
});

test.each([
  [
    { volumeMounts: [{ name: 'v', mountPath: '/v' }] },
    'spec.containers[0].volumeMounts[0].name: Not found: "v"',
  ],
  [{ env: [{ name: 'A=B' }] }, /env\[0\]\.name: Invalid value: "A=B": a valid environment/],
  [{ imagePullPolicy: 'Ever' }, /Unsupported value: "Ever": supported values: "Always", "IfNotP/],
  [{ ports: [{ name: 'WEB', containerPort: 80 }] }, /ports\[0\]\.name: Invalid value: "WEB": must/],
  [{ livenessProbe: {} }, 'spec.containers[0].livenessProbe: Required value: must specify a handl'],
  [{ resources: { limits: { cpus: 1 } } }, /limits\[cpus\]: Invalid value: "cpus": must be a stan/],
  [{ resources: { requests: { cpu: -1 } } }, /\[cpu\]: Invalid value: "-1": must be greater than/],
] as const)('gives the expected validation result for a container with %j', (fields, why) => {
  expect(refusal({}, fields)).toMatch(why);
});

test('accepts a YAML request body', () => {
  const body = 'metadata: {name: yaml}\ndata:\n  a: b\n';
  const answer = lab.request('POST', maps, { body, contentType: 'application/yaml' });
  expect(JSON.parse(answer.body)).toMatchObject({ kind: 'ConfigMap', data: { a: 'b' } });
});
