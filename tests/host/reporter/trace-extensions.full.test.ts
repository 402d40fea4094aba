/* Traces of requests that leave the API server. The tests share one cluster and run in order. */
import { beforeAll, expect, test } from 'vitest';
import { metricsServerManifest } from '../../../labs/lessons/kit/manifests/metrics-server.ts';
import { policyWebhookFiles } from '../../../labs/topology/policy-webhook.ts';
import { TracedLab } from './traced-lab.ts';

const lab = new TracedLab();
const files = policyWebhookFiles({ replicas: 1 });

function apply(manifest: string, seconds?: number): void {
  lab.run(`echo ${btoa(manifest)} | base64 -d | kubectl apply -f -`, seconds);
}

/** The sentences after the first, with the generated part of pod names left out. */
function trace(line: string): string[] {
  return lab
    .trace(line)
    .slice(1)
    .map((text) => text.replace(/-\w{8,10}-\w{5}/, ''));
}

const changes = () => lab.all('scene').flatMap(({ cluster }) => cluster ?? []);

beforeAll(() => lab.open({ lesson: 'playground/stacked-1-2' }));

test('a lab without extensions sends the page nothing about them', () => {
  apply(files['policy/server.yaml']!);
  expect(changes().some((one) => 'apiServers' in one || 'apiHistory' in one)).toBe(false);
});

test('a request for an aggregated API goes on to its pod', () => {
  apply(metricsServerManifest, 45);
  expect(trace('kubectl top nodes')).toEqual([
    'The API server proxies the request to pod metrics-server, which serves metrics.k8s.io.',
    "The API server relays the response to kubectl. It isn't from etcd.",
  ]);
  expect(
    changes()
      .findLast((one) => one.apiRequest)!
      .apiRequest!.stages.at(-1),
  ).toEqual({
    stage: 'etcd',
    outcome: 'skipped',
    detail: 'Proxied to metrics-server',
  });
});

test('a write goes to the webhook and back before it is stored or denied', () => {
  apply(files['policy/validating.yaml']!);
  const sent = 'The API server calls webhook';
  expect(trace('kubectl run a --image=nginx')).toEqual([
    `${sent} /validate in pod policy-webhook.`,
    'The webhook denies the request.',
    '✕ The API server rejects the request with 403: admission denied it.',
  ]);
  const [, out, back] = lab.latest!.hops;
  expect(out!.path).toMatchObject([{ name: 'kube-apiserver' }, { type: 'pod' }]);
  expect(back!.path).toEqual(out!.path.toReversed());
  expect(out!.apiRequest, 'the strip would cover the pod').toBeUndefined();

  apply(files['policy/mutating.yaml']!);
  expect(trace('kubectl run a --image=nginx').slice(0, 5)).toEqual([
    `${sent} /mutate in pod policy-webhook.`,
    'The webhook allows the request and returns a patch.',
    `${sent} /validate in pod policy-webhook.`,
    'The webhook allows the request.',
    'The API server validates the change and saves it in etcd.',
  ]);
  expect(changes().findLast((one) => one.apiServers)!.apiServers![0]!.webhooks).toMatchObject([
    { lastOutcome: 'patched', lastCallUs: expect.any(Number) },
    { lastOutcome: 'allowed', lastRequest: 'CREATE pods in default', lastPolicy: 'Fail' },
  ]);
});

test('reading the metrics adds no load panel', () => {
  lab.run('kubectl get --raw /metrics > /dev/null', 6);
  expect(changes().some((one) => 'apiHistory' in one)).toBe(false);
});

test('a failed call is explained by its failure policy', () => {
  apply(files['policy/mutating.yaml']!.replace('Policy: Fail', 'Policy: Ignore'));
  lab.run('kubectl -n policy scale deployment policy-webhook --replicas=0');
  expect(trace('kubectl run b --image=nginx')).toEqual([
    'The call to defaults.example.com fails (connection refused), ' +
      'and failurePolicy: Ignore skips it.',
    '✕ The call to labels.example.com fails, and failurePolicy: Fail rejects the request.',
  ]);
});
