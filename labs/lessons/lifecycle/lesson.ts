/**
 * The pod lifecycle lab: init containers, probes, crash loops and termination. Most of these states
 * are brief, and the reader replaces the pods that had them, so the checks also read the kubelet's
 * events, which outlive a pod.
 */
import type { Pod } from '../../cluster/api/index.ts';
import { stackedTopology, withFiles, withCoreDns } from '../../topology/spec.ts';
import { findPod, isReady, withoutDeployment } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import { fileReader } from '../kit/loading/file-reader.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { keyExists, ensure, type Start } from '../kit/starts/starts.ts';
import { crashLoop, diagnose, liveness } from './restarts.ts';
import { init, phases, readiness } from './startup.ts';
import { words } from './steps.ts';
import { sigterm, terminate } from './termination.ts';
import { yourTurn } from './your-turn.ts';

const readFiles = fileReader(import.meta.url, () =>
  import.meta.glob('./files/**', { query: '?raw', eager: true }),
);

export const lesson: Lesson = {
  words,
  seed: 'lifecycle-1',
  topology: withFiles(
    withCoreDns(stackedTopology(1, 2)),
    readFiles('shop.yaml', 'catalog.yaml', 'db.yaml', 'db-startup.yaml', 'report.yaml'),
  ),
  ...checklists(words, {
    phases,
    init,
    readiness,
    'crash-loop': crashLoop,
    liveness,
    diagnose,
    terminate,
    sigterm,
    'your-turn': yourTurn,
  }),
  starts: {
    phases: [absent('shop'), absent('catalog')],
    init: [
      absent('catalog'),
      keyExists('/registry/pods/default/shop', 'kubectl apply -f shop.yaml; sleep 5'),
    ],
    readiness: [...serving('catalog'), ...serving('shop')],
    'crash-loop': [absent('db')],
    diagnose: [withoutDeployment('report')],
    terminate: [...serving('catalog'), ...serving('shop', isRunning)],
    sigterm: [absent('sleeper')],
    'your-turn': [withoutDeployment('site')],
  },
};

function isRunning(pod: Pod | undefined): boolean {
  return pod?.status?.phase === 'Running' && !pod.metadata.deletionTimestamp;
}

function absent(name: string): Start {
  return ensure((view) => !findPod(view, name), `kubectl delete pod ${name} --now`);
}

/** Starting state: the pod and the Service in `NAME.yaml` exist, and the pod works. */
function serving(name: string, isWorking = isReady): Start[] {
  const apply = `kubectl apply -f ${name}.yaml`;
  const recreate =
    `kubectl delete pod ${name} --now --ignore-not-found; ${apply}; ` +
    `kubectl wait --for=condition=Ready pod/${name} --timeout=2m`;
  return [
    ensure((view) => isWorking(findPod(view, name)), recreate),
    keyExists(`/registry/services/specs/default/${name}`, apply),
  ];
}
