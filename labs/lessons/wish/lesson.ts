/**
 * The Deployment lab. The reader stops the scheduler, the controller manager and the API server in
 * turn, then restores them. The checks look at which of them were running when each program ended,
 * so any way of stopping a component counts.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { withoutDeployment } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { asSpecified, deploymentSpec, keptIfWorking } from '../kit/starts/specs.ts';
import { keyExists, ensure, manifestMoved } from '../kit/starts/starts.ts';
import { manifest } from './manifest.ts';
import { back, noNode, unnoticed, visitor, wish } from './outages.ts';
import { words } from './steps.ts';
import { checkYourTurn } from './your-turn.ts';

const [create = ''] = words.steps[0]!.solution as string[];
const spec = deploymentSpec('shop', 'nginx', 3);
const shop = [keptIfWorking(spec), keyExists(spec.key, `${create}; sleep 10`)];

/** Scales back to three replicas if the reader has more, so that the step's scale-up adds a pod. */
const three = ensure(
  (view) => desiredReplicas(view, 'shop') === 3,
  'kubectl scale deployment shop --replicas=3; sleep 5',
);

const scheduler = manifestMoved('cp-1', 'kube-scheduler');
const manager = manifestMoved('cp-1', 'kube-controller-manager');

export const lesson: Lesson = {
  words,
  seed: 'wish-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    wish,
    'no-node': noNode,
    unnoticed,
    visitor,
    back,
    manifest,
    'your-turn': { breaks: /kube-(scheduler|controller)/, tasks: [{ check: checkYourTurn }] },
  }),
  starts: {
    wish: [asSpecified(spec)],
    'no-node': [...shop, three],
    unnoticed: [...shop, scheduler],
    visitor: [...shop, scheduler, manager],
    back: [...shop, scheduler, manager, manifestMoved('cp-1', 'kube-apiserver')],
    manifest: [asSpecified(deploymentSpec('blog', 'nginx', 2))],
    'your-turn': [withoutDeployment('news')],
  },
};
