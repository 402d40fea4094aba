// Nothing that the designer or `quorate drill` makes from manifests has their credentials.
import { expect, test } from 'vitest';
import { configurationOf } from '../../labs/designer/export/index.ts';
import { failureFile, playgroundFile } from '../../labs/designer/lab-file.ts';
import { formatReport } from '../../labs/designer/report/index.ts';
import { formatJsonReport } from '../../labs/designer/report/json.ts';
import { explainFailure } from '../../labs/drill/command/options.ts';
import { readManifests } from '../../labs/drill/manifests/index.ts';
import { makeDrill, zoned } from '../designer/fake-drill.ts';

const WORD = 'hunter2';
const KEY = `-----BEGIN PRIVATE KEY-----\n${WORD}AAAA\n-----END PRIVATE KEY-----\n`;
const KUBECONFIG = `apiVersion: v1
kind: Config
clusters: [{name: prod, cluster: {server: "https://${WORD}.example"}}]
users: [{name: admin, user: {client-key-data: ${WORD}, token: ${WORD}}}]
`;
const METADATA = `annotations: {kubectl.kubernetes.io/last-applied-configuration: ${WORD}}`;
const pod = (container: string): string => `{
  containers: [{name: web, image: "${WORD}.example/web", ${container}}],
  initContainers: [{name: init, command: [login, ${WORD}]}],
  volumes: [{name: a, csi: {driver: a, volumeAttributes: {password: ${WORD}}}}]}`;
const deployment = (container: string): string => `apiVersion: apps/v1
kind: Deployment
metadata: {name: web, ${METADATA}}
spec: {selector: {matchLabels: {app: web}}, template: {
  metadata: {labels: {app: web}, ${METADATA}}, spec: ${pod(container)}}}
`;
const ENV = `env: [{name: PASSWORD, value: ${WORD}}, {name: KEY, value: ${JSON.stringify(KEY)}}]`;
const PROBE = `readinessProbe: {initialDelaySeconds: 5,
  httpGet: {port: 80, httpHeaders: [{name: Authorization, value: ${WORD}}]}}`;
const dump = `apiVersion: v1
kind: List
items:
- {apiVersion: v1, kind: Secret, metadata: {name: a}, stringData: {password: ${WORD}}}
- {apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {password: ${WORD}}}
- {apiVersion: v1, kind: Node, metadata: {name: n1, ${METADATA}}}
- {apiVersion: v1, kind: Pod, metadata: {name: a, ${METADATA}}, spec: ${pod(ENV)},
  status: {phase: Running, message: ${WORD}}}
- {apiVersion: a.io/v1, kind: Database, metadata: {name: a}, spec: {template: {spec: ${pod(ENV)}}}}
- {apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: a, ${METADATA}},
  spec: {selector: {}, password: ${WORD}}}
- {apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration,
  metadata: {name: a}, webhooks: [{clientConfig: {url: "https://a.example/${WORD}"},
  rules: [{operations: ["*"], apiGroups: ["*"], resources: ["*"]}]}]}
`;

function listOutputs(texts: readonly string[]): string[] {
  const encoder = new TextEncoder();
  const files = texts.map((text, at) => ({ name: `${at}.yaml`, bytes: encoder.encode(text) }));
  const reply = readManifests({ files }, () => false);
  if ('error' in reply) return [reply.error];
  const drill = makeDrill(zoned, reply.workloads);
  return [
    // What the browser stores, and all that the simulation gets.
    JSON.stringify(reply.workloads),
    formatReport(drill),
    formatJsonReport(drill),
    explainFailure(drill, { allowed: [], failOn: 'host' }) ?? '',
    playgroundFile(zoned, reply.workloads).text,
    failureFile(drill, drill.results[0]!).text,
    ...configurationOf(zoned).map(({ text }) => text),
  ];
}

test.for<[string, string[], string]>([
  [
    'a container',
    [deployment(`${ENV}, args: [--password=${WORD}], ${PROBE}`)],
    'initialDelaySeconds',
  ],
  ['a kubeconfig', [KUBECONFIG, deployment(ENV)], 'no such kind'],
  ['a private key', [KEY, deployment(ENV)], 'isn’t valid YAML'],
  ['a dump', [dump, deployment(ENV)], 'Pod default/a'],
  ['`env` in Compose’s form', [deployment(`env: [PASSWORD=${WORD}]`)], 'would refuse'],
  ['`env` as a map', [deployment(`env: {PASSWORD: ${WORD}}`)], 'would refuse'],
  ['a password with a comma', [deployment(`env: [{name: A, value: a,${WORD}}]`)], 'env[0]'],
  ['a password that starts with *', [deployment(`env: [{name: A, value: *${WORD}}]`)], 'YAML'],
  ['a password that starts with !', [deployment(`env: [{name: A, value: !${WORD} }]`)], 'web'],
])('no output has the credentials in %s', ([, texts, expected]) => {
  const output = listOutputs(texts).join('\n');
  expect(output.includes(expected), output.slice(0, 500)).toBe(true);
  expect(output.split('\n').filter((line) => line.includes(WORD))).toEqual([]);
});
