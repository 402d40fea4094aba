/**
 * The overload lab: a DaemonSet floods three API servers with lists until the reader contains it.
 * Metrics reset whenever a server crashes, so the checks read the stored objects instead, and
 * containment.ts decides from those whether a client is limited.
 */
import { stackedTopology, withFiles } from '../../topology/spec.ts';
import { withAuditLog } from '../../topology/with-audit-log.ts';
import { withListCost } from '../../topology/with-list-cost.ts';
import {
  nodeAgentManifest,
  OWN_NODE_ARG,
  podReporterManifest,
} from '../kit/manifests/api-clients.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { lab } from './steps.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

/** In kube-system, a default FlowSchema takes precedence over a plain copy of contain.yaml. */
const [, ...addonsWithoutNamespace] = podReporterManifest({
  namespace: 'kube-system',
  reports: 12,
}).split('---\n');

export const lesson: Lesson = {
  ...lab,
  seed: 'overload-1',
  topology: withFiles(withAuditLog(withListCost(stackedTopology(3, 2))), {
    'node-agent.yaml': nodeAgentManifest(),
    'node-agent-fixed.yaml': nodeAgentManifest(['--interval=15s', OWN_NODE_ARG]),
    'addons.yaml': addonsWithoutNamespace.join('---\n'),
    ...readFiles('contain.yaml', 'scrape.sh', 'audit.sh'),
  }),
};
