/**
 * The kube-apiserver lab: authentication, RBAC, validation, watches and an outage. The requests
 * are the point here, so most checks read what each program sent; the last ones also inspect the
 * cluster as it was when each program exited.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { withoutConfigMap } from '../kit/checks/api-objects.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { asSpecified } from '../kit/starts/specs.ts';
import { answering, keyExists, manifestMoved } from '../kit/starts/starts.ts';
import { open, shut } from './outage.ts';
import { admission, checked, right, stranger, watch, wrongProof } from './requests.ts';
import { words } from './steps.ts';
import { checkYourTurn, yourTurnStarts } from './your-turn.ts';

const hours = keyExists(
  '/registry/configmaps/default/opening-hours',
  'kubectl create configmap opening-hours --from-literal=monday=9-17',
);

const role = asSpecified({
  key: '/registry/clusterroles/node-reader',
  target: 'clusterrole node-reader',
  fields: { 'rules.0.resources': ['nodes'], 'rules.0.verbs': ['get', 'list'] },
});
const binding = asSpecified({
  key: '/registry/clusterrolebindings/alice-reads-nodes',
  target: 'clusterrolebinding alice-reads-nodes',
  fields: { 'roleRef.name': 'node-reader', 'subjects.0.kind': 'User', 'subjects.0.name': 'alice' },
});

export const lesson: Lesson = {
  words,
  seed: 'apiserver-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    stranger,
    'wrong-proof': wrongProof,
    right,
    checked,
    admission,
    watch,
    shut,
    open,
    'your-turn': { tasks: [{ check: checkYourTurn }] },
  }),
  starts: {
    right: [role, binding],
    watch: [hours, withoutConfigMap('menu')],
    shut: [hours, answering],
    open: [hours, manifestMoved('cp-1', 'kube-apiserver')],
    'your-turn': yourTurnStarts,
  },
};
