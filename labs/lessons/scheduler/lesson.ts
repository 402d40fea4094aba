/**
 * The kube-scheduler lab. Pods stay Pending because the scheduler is stopped, no node matches, or
 * no node has room. The checks use what each program sent to the API, and whether a scheduler was
 * running when it ended.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { findPod, withoutDeployment } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { asSpecified, deploymentSpec, podSpec } from '../kit/starts/specs.ts';
import { keyExists, ensure, manifestMoved } from '../kit/starts/starts.ts';
import { isCordoned, stays } from './cordon.ts';
import { byHand, cycle, hasNode, nobodyLooks } from './no-scheduler.ts';
import { picky } from './node-selector.ts';
import { fit, fitStarts, full } from './requests.ts';
import { words } from './steps.ts';
import { yourTurn, yourTurnStarts } from './your-turn.ts';

const lonely = keyExists('/registry/pods/default/lonely', 'kubectl run lonely --image=nginx');
const placedSpec = podSpec('placed', 'nginx', { 'spec.nodeName': 'worker-1' });
const pickySpec = podSpec('picky', 'nginx', { 'spec.nodeSelector': { disk: 'ssd' } });

export const lesson: Lesson = {
  words,
  seed: 'scheduler-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    cycle,
    'nobody-looks': nobodyLooks,
    'by-hand': byHand,
    picky,
    full,
    fit,
    stays,
    'your-turn': yourTurn,
  }),
  starts: {
    cycle: [
      asSpecified(podSpec('first', 'nginx')),
      ensure((view) => !findPod(view, 'first'), 'kubectl delete pod first'),
    ],
    'nobody-looks': [
      asSpecified(podSpec('lonely', 'nginx')),
      ensure((view) => !hasNode(view, 'lonely'), 'kubectl delete pod lonely'),
    ],
    'by-hand': [asSpecified(placedSpec), lonely, manifestMoved('cp-1', 'kube-scheduler')],
    picky: [asSpecified(pickySpec), lonely, manifestMoved('cp-1', 'kube-scheduler')],
    full: [asSpecified(deploymentSpec('big', 'nginx', 5))],
    fit: fitStarts,
    stays: [
      withoutDeployment('big'),
      asSpecified(deploymentSpec('small', 'nginx', 4)),
      ensure((view) => !isCordoned(view, 'worker-2'), 'kubectl uncordon worker-2'),
    ],
    'your-turn': yourTurnStarts,
  },
};
