import { useComputed, useSignalEffect } from '@preact/signals';
import { useRef } from 'preact/hooks';
import type { CheckState } from '../../../labs/host/protocol/incident.ts';
import { HINT_COUNT } from '../../../labs/host/protocol/incident-result.ts';
import type { IncidentPlay } from '../incident-play.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import type { Relay } from '../../lab/session/relay.ts';
import { isReaderMode } from '../../lab/terminal/reader-mode.ts';
import { labelHintButton } from '../../lab/workspace/hint-label.ts';
import CodeText from '../../ui/CodeText.tsx';
import { isTextBeside } from '../../lab/session/page/text-beside.ts';
import CheckClock from '../../progress/practice/CheckClock.tsx';
import { isHelpOff } from '../../progress/practice/page-run.ts';
import { showGuideSection } from './guide-navigation.ts';
import Monitor from './Monitor.tsx';
import RewindMenu from './RewindMenu.tsx';
import { useAnnounced } from '../../ui/use-announced.ts';
import { announce } from '../../ui/announce.ts';

interface Props {
  session: LabSession;
  relay: Relay;
  play: IncidentPlay;
}

const IDLE: CheckState = { state: 'idle' };
const QUEUED: CheckState = { state: 'running', message: '' };

const VERDICTS: Readonly<Record<Exclude<CheckState['state'], 'idle'>, string>> = {
  running: 'Checking…',
  passed: 'Resolved.',
  failed: 'Not fixed yet.',
  refused: 'Fix refused.',
  relapsed: 'The fix didn’t last.',
};

/** An incident's card: the monitor, the check and its verdict. */
export default function IncidentCard({ session, relay, play }: Props) {
  // While the lab starts over, the last status describes a cluster that's gone.
  const status = session.isReady.value ? play.status.value : undefined;
  const isResolved = status?.resolvedUs !== undefined;
  const reported = status?.check ?? IDLE;
  const isQueued =
    reported.state !== 'running' &&
    [...session.queue.early.value, ...session.queue.waiting.value].some(
      (action) => action.kind === 'command' && action.text === 'incident check',
    );
  const check = isQueued ? QUEUED : reported;
  const isChecking = check.state === 'running';
  const act = (): void => {
    if (isResolved) return showGuideSection(session, 'debrief', true);
    if (!isChecking) session.runCommand('incident check');
  };
  // In screen reader mode, the terminal speaks the same lines.
  const isMuted = status === undefined || isReaderMode.value;
  const verdict = useAnnounced('task', { isMuted, topic: 'verdict' });
  useDebriefOnPass(session, play);
  return (
    <section class="q-incident-card" aria-label="Incident status" data-check={check.state}>
      <CheckClock />
      <Monitor status={status} />
      <div class="q-incident-actions">
        <button
          type="button"
          class="q-primary"
          disabled={!session.isReady.value}
          aria-disabled={isChecking && !isResolved}
          onClick={act}
        >
          {isResolved ? 'Read the debrief' : isChecking ? 'Checking…' : 'Check my fix'}
        </button>
        {!play.isAnswered.value && !isHelpOff.value && <HintButton session={session} play={play} />}
        <RewindMenu session={session} relay={relay} pagedUs={play.brief.value?.pagedUs ?? 0} />
      </div>
      <p class="q-verdict" ref={verdict}>
        {check.state !== 'idle' && (
          <>
            <strong>{VERDICTS[check.state]}</strong> <CodeText text={check.message} />
            {check.state === 'refused' && ' You can also rewind to before the change.'}
            {check.state === 'refused' && !play.isAnswered.value && ' This counts as a hint.'}
          </>
        )}
      </p>
    </section>
  );
}

/** Gives the next hint. After the last one, it leads to the offer of the solution. */
function HintButton({ session, play }: Omit<Props, 'relay'>) {
  const { hints } = play.help.value;
  const showHint = (): void => {
    play.recordHelp({ hints: Math.min(hints + 1, HINT_COUNT) });
    showGuideSection(session, 'hints', false);
    const hint = play.brief.value?.hints[hints];
    announce(hint ?? 'That was the last hint. The Hints section offers the solution.', 'reply');
  };
  return (
    <button type="button" class="q-hint-button" disabled={!play.brief.value} onClick={showHint}>
      {hints < HINT_COUNT ? labelHintButton(hints) : 'Hint'}
    </button>
  );
}

/** Brings the debrief into view when the reader resolves the incident, but not after a reload. */
function useDebriefOnPass(session: LabSession, play: IncidentPlay): void {
  const isResolved = useComputed(() => play.result.value !== undefined);
  const wasResolved = useRef(isResolved.peek());
  useSignalEffect(() => {
    if (!isResolved.value || wasResolved.current) return;
    wasResolved.current = true;
    // Without the text column, the debrief would replace the reader's view, so leave it to the
    // button.
    if (isTextBeside.peek()) showGuideSection(session, 'debrief', false);
  });
}
