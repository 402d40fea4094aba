/**
 * The stacked etcd lab. The reader fails a member, an API server, one node and two nodes, then
 * replaces a member. Checks read the cluster state at the end of each program, so it doesn't matter
 * which node failed or how.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import { findObject } from '../kit/checks/checks.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { ensure, off, manifestMoved } from '../kit/starts/starts.ts';
import { look, member, memberBack, server } from './components.ts';
import { back, countVoters, machine, replace, twoMachines } from './nodes.ts';
import { words } from './steps.ts';
import { checkRejoined } from './your-turn.ts';

/** Undoes a `member add` that came before the `member remove`, which costs the quorum. */
const noFourthVoter = ensure(
  ({ scene }) => countVoters(scene) <= 3,
  "ssh cp-1 'etcdctl member remove $(etcdctl member list | grep unstarted | cut -d, -f1)'",
);

export const lesson: Lesson = {
  words,
  seed: 'stacked-5',
  topology: stackedTopology(3, 2),
  ...checklists(words, {
    look,
    member,
    'member-back': memberBack,
    server,
    machine,
    'two-machines': twoMachines,
    back,
    replace,
    'your-turn': { breaks: /cp-3/, tasks: [{ check: checkRejoined }] },
  }),
  starts: {
    'member-back': [manifestMoved('cp-2', 'etcd')],
    machine: [
      ensure(
        (view) => !findObject(view, '/registry/configmaps/default/proof'),
        'kubectl delete configmap proof',
      ),
      manifestMoved('cp-1', 'kube-apiserver'),
    ],
    'two-machines': [off('cp-3')],
    back: [off('cp-2'), off('cp-3')],
    replace: [noFourthVoter],
    'your-turn': [noFourthVoter, off('cp-3')],
  },
};
