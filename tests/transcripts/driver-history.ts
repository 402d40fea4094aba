import { runPreloaded } from '../../labs/cluster/kernel/index.ts';
import { openRerun } from '../../labs/host/reporter/rerun.ts';
import type { Session } from '../../labs/host/session.ts';
import { HistoryLog } from '../../labs/observers/history/index.ts';
import { observeScenes } from '../../labs/observers/history/whole-scene.ts';

const known = new WeakMap<Session, { readonly moment: string; readonly log: HistoryLog }>();

/** Gets a session's history from a replay, so that tests without marks don't pay for it. */
export function replayHistory(live: Session): HistoryLog {
  const moment = `${live.nowUs} ${live.record.length}`;
  if (known.get(live)?.moment === moment) return known.get(live)!.log;
  const rerun = runPreloaded(openRerun(live, live.nowUs));
  const { cluster, read, session } = rerun;
  const state = cluster.topology.profile === 'etcd' ? undefined : read;
  const log = new HistoryLog(cluster.kernel, observeScenes(cluster, state));
  session.beforeFault = () => log.prepareForFault();
  session.afterFault = () => log.noteFault();
  runPreloaded(rerun.runTo(live.nowUs));
  known.set(live, { moment, log });
  return log;
}
