/**
 * `kubectl rollout`: monitors and controls rollouts of Deployments, DaemonSets and StatefulSets.
 *
 * `status.ts` reports progress, `history.ts` lists revisions, `undo.ts` rolls back, and `toggle.ts`
 * pauses, resumes and restarts. `find-rollouts.ts` fetches the workloads, and `versions.ts` their
 * revisions.
 *
 * Source: kubectl pkg/cmd/rollout
 */
import type { Command } from '../../cli/command.ts';
import {
  make,
  printFlags,
  selectorFlags,
  fileFlags,
  managerFlag,
  dryRunFlag,
} from '../../cli/flags.ts';
import { history } from './history.ts';
import { status } from './status.ts';
import { pause, restart, resume } from './toggle.ts';
import { undo } from './undo.ts';

const common = [...printFlags, ...fileFlags, ...selectorFlags];
const changing = [...common, managerFlag('kubectl-rollout')];

export const rolloutCommands: readonly Command[] = [
  { name: 'rollout history', flags: [...common, make.count('revision', '0')], run: history },
  { name: 'rollout pause', flags: changing, run: pause },
  { name: 'rollout restart', flags: changing, run: restart },
  { name: 'rollout resume', flags: changing, run: resume },
  {
    name: 'rollout status',
    flags: [
      ...common,
      make.count('revision', '0'),
      make.span('timeout', '0s'),
      { ...make.bool('watch', 'w'), initial: 'true' },
    ],
    run: status,
  },
  {
    name: 'rollout undo',
    flags: [...changing, dryRunFlag, make.count('to-revision', '0')],
    run: undo,
  },
];
