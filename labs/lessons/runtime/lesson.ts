/**
 * The container runtime lab. The reader breaks the API server's manifest, finds the error on the
 * node, and stops a container and then containerd. Reading the API server's log only counts while
 * it's down, since that's when the log shows the error.
 */
import { stackedTopology } from '../../topology/spec.ts';
import { checklists } from '../kit/checklists/index.ts';
import type { Lesson } from '../kit/definition/lesson.ts';
import { answering, brokenManifest } from '../kit/starts/starts.ts';
import { broken, MANIFEST, mended, reason } from './bad-flag.ts';
import { containers, noRuntime, restarted } from './containers.ts';
import { words } from './steps.ts';
import { badQuota, yourTurn } from './your-turn.ts';

const misspelt = brokenManifest(
  'cp-1',
  'kube-apiserver',
  '--etcd-server=',
  `ssh cp-1 sed -i s/--etcd-servers=/--etcd-server=/ ${MANIFEST}; sleep 50`,
);

export const lesson: Lesson = {
  words,
  seed: 'runtime-1',
  topology: stackedTopology(1, 2),
  ...checklists(words, {
    containers,
    broken,
    reason,
    mended,
    restarted,
    'no-runtime': noRuntime,
    'your-turn': yourTurn,
  }),
  starts: {
    reason: [misspelt],
    mended: [misspelt],
    restarted: [answering],
    'no-runtime': [answering],
    'your-turn': [badQuota],
  },
};
