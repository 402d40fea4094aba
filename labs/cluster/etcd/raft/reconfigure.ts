import { formatConfiguration, peersOf } from './configuration.ts';
import type { Configuration } from './configuration.ts';
import type { Core } from './core.ts';
import { NONE } from './id.ts';
import type { Id } from './id.ts';
import type { Progress } from './progress.ts';
import { releasePendingReads } from './read-index.ts';
import { bcastAppend, maybeCommit, maybeSendAppend } from './replicate.ts';

/**
 * Switches to a new configuration after the caller has applied an `EntryConfChange`, keeping the
 * progress of the remaining members.
 *
 * The change isn't validated here. As in v3.5, a removed leader keeps running until it is stopped.
 *
 * @see etcd raft/raft.go `switchToConfig`, raft/confchange `initProgress`
 */
export function switchToConfiguration(core: Core, configuration: Configuration): void {
  const before = core.progress;
  core.configuration = configuration;
  core.peers = peersOf(configuration);
  core.progress = new Map();
  for (const id of core.peers) {
    core.progress.set(id, before.get(id) ?? newcomer(core, id));
    core.progress.get(id)!.isLearner = configuration.learners.includes(id);
  }
  core.logger?.(
    'info',
    `${core.id} switched to configuration ${formatConfiguration(configuration)}`,
  );
  if (core.role === 'leader' && configuration.voters.includes(core.id))
    replicateAfterConfChange(core);
}

/**
 * Marks a new member as recently active, so that the next quorum check doesn't count it as down.
 */
function newcomer(core: Core, id: Id): Progress {
  const progress = core.newProgress(id);
  progress.recentActive = true;
  return progress;
}

function replicateAfterConfChange(core: Core): void {
  if (maybeCommit(core)) {
    releasePendingReads(core);
    bcastAppend(core);
  } else {
    for (const id of core.peers) if (id !== core.id) maybeSendAppend(core, id, false);
  }
  if (!core.configuration.voters.includes(core.leadTransferee)) core.leadTransferee = NONE;
}
