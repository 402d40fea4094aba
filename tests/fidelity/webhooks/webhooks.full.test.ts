/*
 * Compares admission webhooks with kube-apiserver and kubectl 1.34.3. For recorded.json, the policy
 * webhook's own code answered the real server over HTTPS on loopback, behind ExternalName Services.
 * A case matches if kubectl prints the same and the webhooks receive the same reviews.
 */
import { readFileSync } from 'node:fs';
import { beforeAll, expect, test } from 'vitest';
import type { Session } from '../../../labs/host/session.ts';
import { openWebhookLab } from '../../cluster/apiserver/webhook-lab.ts';
import { shell } from '../../observers/observed-lab.ts';
import { cases, otherPorts, scriptOf, servers, setup } from './cases.ts';

interface Result {
  readonly output: readonly string[];
  readonly reviews: readonly string[];
}

const recorded = JSON.parse(readFileSync(new URL('recorded.json', import.meta.url), 'utf8')) as {
  readonly cases: Readonly<Record<string, Result>>;
  readonly metrics: readonly string[];
  /** The first line from each place in the API server that logs about webhooks. */
  readonly log: readonly string[];
};

let session: Session;
let caBundle: string;
const reviewsSeen = new Map<string, number>();

const sh = (line: string): string[] => shell(session, `cd /root; { ${line}\n} 2>&1`);

const mask = (line: string): string =>
  line.replace(/dial tcp [\d.]+/, 'dial tcp IP').replace(/\d{4}-\d\d-\d\dT[\d:]+Z/g, 'TIME');

function formatServer(name: string, env: Readonly<Record<string, string>>): string {
  const container = {
    name: 'webhook',
    image: 'registry.example.com/policy-webhook:1.0',
    env: Object.entries(env).map(([key, value]) => ({ name: key, value })),
    volumeMounts: [{ name: 'certs', mountPath: '/certs' }],
  };
  const secret = { secretName: name === 'expired' ? 'old' : 'new' };
  const spec = { containers: [container], volumes: [{ name: 'certs', secret }] };
  return JSON.stringify({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { name } },
    spec,
  });
}

/** The reviews since the last call, grouped by server. */
function takeReviews(): string[] {
  return ['lenient', 'slow', 'strict'].flatMap((name) => {
    const lines = sh(`kubectl -n policy logs ${name}`).filter((line) =>
      line.includes(' by kubernetes-admin'),
    );
    const fresh = lines.slice(reviewsSeen.get(name) ?? 0);
    reviewsSeen.set(name, lines.length);
    return fresh.map((line) => line.replace(/^\S+/, name).replace(/ \(answering in.*/, ''));
  });
}

beforeAll(async () => {
  session = await openWebhookLab();
  const names = Object.keys(servers).map((name) => `DNS:${name}.policy.svc`);
  const expose = (pod: string, name: string, port: number): string =>
    `kubectl -n policy expose pod ${pod} --name=${name} --port=${port} ` +
    `--target-port=${name === 'down' ? 1 : 8443}`;
  sh(`kubectl create namespace policy; cd policy; sleep 1
    openssl req -new -newkey rsa -noenc -keyout key -out csr -subj /CN=hook \\
      -addext subjectAltName=${names.join(',')}
    for pair in new:9 old:0; do
      openssl x509 -req -in csr -CA ca.crt -CAkey ca.key -copy_extensions copy \\
        -days \${pair#*:} -out crt
      kubectl -n policy create secret tls \${pair%:*} --cert=crt --key=key
    done`);
  for (const [name, { env, port }] of Object.entries(servers)) {
    sh(`echo '${formatServer(name, env)}' | kubectl -n policy create -f -`);
    sh(expose(name, name, port));
  }
  for (const [name, port] of Object.entries(otherPorts)) sh(expose('strict', name, port));
  sh([...setup, 'kubectl -n policy wait pods --all --for=condition=Ready', 'sleep 2'].join('\n'));
  caBundle = sh('base64 -w0 policy/ca.crt').join('');
});

test.each(cases)('$name', (one) => {
  const output = sh(scriptOf(one, caBundle));
  const real = recorded.cases[one.name]!;
  const serverOf = (line: string): string => line.split(' ')[0]!;
  expect({ output: output.map(mask), reviews: takeReviews() }).toEqual({
    output: real.output.map(mask),
    reviews: real.reviews.toSorted((a, b) => serverOf(a).localeCompare(serverOf(b))),
  });
});

test('the metrics count the same calls', () => {
  const lines = sh('kubectl get --raw /metrics | grep apiserver_admission_webhook_');
  expect(lines.filter((line) => !/_bucket|_sum/.test(line))).toEqual(recorded.metrics);
});

test('the API server logs the same lines', () => {
  const lines = sh('kubectl -n kube-system logs kube-apiserver-cp-1 | grep dispatcher.go')
    .map((line) => mask(line.replace(/^(.)\d+ \S+ +\d+/, '$1')))
    // ListMeta gained this field in 1.36.
    .map((line) => line.replace(', ShardInfo:(*v1.ShardInfo)(nil)', ''));
  for (const line of recorded.log) expect(lines).toContain(mask(line));
});
