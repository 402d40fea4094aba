/**
 * The webhooks lab: two ways for a pod to become a dependency of all three API servers. The policy
 * server runs from the start, but isn't registered. Its validating configuration excludes no
 * namespace, so it can deadlock. The mutating one fails open, as the Kubernetes docs recommend.
 */
import { policyWebhookFiles } from '../../topology/policy-webhook.ts';
import { stackedTopology, withFiles, withSetup } from '../../topology/spec.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { metricsServerManifest } from '../kit/manifests/metrics-server.ts';
import { billingManifest } from './billing.ts';
import { POLICY_SERVER } from './commands.ts';
import { lab } from './steps.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

const policy = policyWebhookFiles();

export const lesson: Lesson = {
  ...lab,
  seed: 'webhooks-1',
  topology: withSetup(
    withFiles(stackedTopology(3, 2), {
      'policy/server.yaml': policy['policy/server.yaml']!,
      'policy/validating.yaml': policyWebhookFiles({ exempt: [] })['policy/validating.yaml']!,
      'policy/mutating.yaml': policy['policy/mutating.yaml']!.replace(': Fail', ': Ignore'),
      ...readFiles('policy/exclude.yaml'),
      'metrics-server.yaml': metricsServerManifest,
      'billing.yaml': billingManifest,
    }),
    'kubectl apply -f policy/server.yaml',
    `kubectl rollout status ${POLICY_SERVER}`,
    'kubectl create namespace staging',
  ),
};
