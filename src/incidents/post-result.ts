import { effect, untracked } from '@preact/signals';
import type { Verdict } from '../../labs/host/protocol/incident.ts';
import { embedderOrigin } from '../ui/embedding.ts';
import type { LabSession } from '../lab/session/lab-session.ts';
import { countHints } from './attempts.ts';
import type { IncidentPlay } from './incident-play.ts';

/** What an embedded incident posts to its parent page. It never names the cause. */
interface IncidentMessage {
  readonly type: 'quorate:incident';
  readonly incident: string;
  readonly attempt: string;
  readonly state: 'started' | Verdict;
  readonly hints: number;
  readonly isSolutionShown: boolean;
  /** Simulated seconds since the reader was paged. */
  readonly seconds: number;
}

/** Posts `started` once the lab is ready, then the verdict of each check. */
export function postResult(session: LabSession, play: IncidentPlay): void {
  const origin = embedderOrigin();
  if (origin === undefined || window.parent === window) return;
  const post = (state: IncidentMessage['state']): void => {
    const help = play.help.value;
    const result = state === 'passed' ? play.result.value : undefined;
    const message: IncidentMessage = {
      type: 'quorate:incident',
      incident: play.incident.id,
      attempt: play.attempt,
      state,
      hints: result?.hints ?? countHints(help),
      isSolutionShown: (result ?? help).isSolutionShown,
      seconds: result?.seconds ?? play.secondsAt(session.clock.value.nowUs),
    };
    window.parent.postMessage(message, origin);
  };
  let previous: string | undefined;
  effect(() => {
    const state = play.status.value?.check.state;
    if (!session.isReady.value || state === undefined || state === previous) return;
    untracked(() => {
      if (previous === undefined) post('started');
      if (state !== 'idle' && state !== 'running') post(state);
    });
    previous = state;
  });
}
