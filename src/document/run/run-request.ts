import type { Fault } from '../../../labs/host/protocol/protocol.ts';
import { findAnchor, frame, selectStep } from '../../chapter/frame/frame.ts';
import type { Run } from './run.ts';
import { findEarlyField } from '../../lab/first-frame/carry-input.ts';
import { takeInterruption } from '../../lab/first-frame/interrupt-early-runs.ts';
import { pageLab } from '../../lab/loader.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import type { LabPane } from '../../lab/session/lab-state.ts';
import { isNarrow, openSheet } from '../../ui/sheet.ts';
import type { ActionListener, Outcome } from '../../lab/session/queue/action.ts';
import { followCommand } from '../../lab/terminal/follow-command.ts';
import { reportActivity } from '../activity.ts';
import { formatOutcome } from './command-outcome.ts';
import { CommandOutput } from '../../lab/terminal/command-output.ts';
import { RunPanel, type RunStatus } from './run-panel.ts';
import { isBefore } from '../../lab/session/page/step-markers.ts';

interface CommandRequest {
  readonly command: string;
  /** Defaults to the lesson's first terminal. */
  readonly machine?: string;
  readonly trace?: true;
}

interface FaultRequest {
  readonly fault: Fault;
  /** Shown once the fault is injected. */
  readonly message: string;
}

/** The detail of a `quorate:run` event from a Run or Do it button. */
export type RunRequest = (CommandRequest | FaultRequest) & Pick<ActionListener, 'onEnd'>;

const WAITING = 'Waiting for the previous command…';
const FROZEN = 'ssh is frozen. Stop disconnects it.';

type Report = (status: RunStatus) => void;
type End = (outcome: Outcome, output?: string) => void;

/** Carries out the requests of the buttons in the text, starting the lab first if necessary. */
export function listenForRuns(): void {
  document.addEventListener('quorate:run', (event) => {
    const { detail, target } = event as CustomEvent<RunRequest>;
    if (pageLab.open) handleRunRequest(target as Element, detail, pageLab.open());
  });
}

function handleRunRequest(
  source: Element,
  request: RunRequest,
  opening: Promise<LabSession>,
): void {
  const openPart = (part: LabPane): void => {
    openSheet();
    opening.then((session) => (session.shownPart.value = part)).catch(() => undefined);
  };
  const parts: LabPane[] = 'fault' in request ? ['picture'] : ['terminal', 'picture'];
  const panel = isNarrow() ? new RunPanel(source, parts, openPart) : undefined;
  const report: Report = (status) => panel?.show(status);
  const end: End = (outcome, output = '') => {
    const label = formatOutcome(outcome, output);
    report({ label, output });
    if (outcome.status === 'done') {
      const exit = outcome.next && { outcome: { code: outcome.next.status, output } };
      reportActivity({ type: 'button', source, ...exit });
    } else if (!panel && !outcome.hasStarted && outcome.reason !== 'repeated') {
      (source as Run).flash(label);
    }
    request.onEnd?.(outcome);
  };
  // Run all sends its later commands by itself, and the reader may have moved on by then.
  if (isOnScreen(source))
    selectStep(frame.steps.map(findAnchor).findLastIndex((one) => one && isBefore(one, source)));
  report({ label: 'Starting the lab…', isBusy: true });
  const field = findEarlyField();
  const typedBefore = field?.value.length;
  const isInterrupted = takeInterruption(source);
  opening.then(
    (session) => {
      // The first frame's keys reach the lab before this request does, even those typed after it.
      if (isInterrupted || field?.value.includes('\x03', typedBefore))
        return end({ status: 'dropped', reason: 'interrupted', hasStarted: false });
      // Open the lab's sheet if it has a shared link to confirm or a failure to report.
      if (session.invitation.peek() ?? session.failure.peek()) openSheet();
      if (!('fault' in request)) return runCommand(session, request, report, end);
      if (session.isLive.peek()) report({ label: WAITING, isBusy: true });
      session.fault(request.fault, request.message, { isInOrder: true, onEnd: end });
      if (panel) showPicture(source, session);
    },
    () => end({ status: 'dropped', reason: 'unloaded', hasStarted: false }),
  );
}

/** A fault prints nothing, so a phone shows what it does. The panel also links to the diagram. */
function showPicture(fault: Element, session: LabSession): void {
  import('../picture/DocumentPicture.tsx')
    .then(({ showPictureIn }) => showPictureIn(fault, session))
    .catch(() => undefined);
}

function isOnScreen(element: Element): boolean {
  const { bottom, top } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

function runCommand(
  session: LabSession,
  { command, machine = session.words.firstTerminal, trace }: CommandRequest,
  report: Report,
  end: End,
): void {
  const output = new CommandOutput();
  let hasStarted = false;
  let outcome: Outcome | undefined;
  const resume = (): void => session.togglePause();
  const isFrozen = (): boolean => session.ssh.peek()[machine]?.freeze !== undefined;
  const stop = (): void =>
    isFrozen() ? session.disconnect(machine) : session.type(machine, '\x03');
  const update = (): void => {
    const { text } = output;
    if (outcome) return report({ label: formatOutcome(outcome, text), output: text });
    const label = isFrozen() ? FROZEN : busyLabel(session, hasStarted ? output : undefined);
    const action = isPaused(session) ? { resume } : { stop };
    report({ label, output: text, isBusy: true, ...(session.isLive.peek() && action) });
  };
  const subscriptions = [session.phase, session.clock, session.ssh].map((state) =>
    state.subscribe(update),
  );
  followCommand(session, command, output, {
    machine,
    onOutput: update,
    onStart() {
      if (trace) session.ask({ type: 'trace', isOn: true });
      hasStarted = true;
      update();
    },
    onEnd(ended) {
      outcome = ended;
      for (const unsubscribe of subscriptions) unsubscribe();
      end(ended, output.text);
    },
  });
}

function busyLabel(session: LabSession, output: CommandOutput | undefined): string {
  if (!session.isLive.peek()) return 'Starting the lab…';
  if (isPaused(session)) return 'The lab is paused.';
  if (output === undefined) return WAITING;
  if (output.isFullScreen) return 'Continue in the terminal.';
  return session.clock.peek().fastForward ? 'Fast-forwarding…' : 'Running…';
}

function isPaused({ clock }: LabSession): boolean {
  const { isAsleep, speed } = clock.peek();
  return speed === 0 || isAsleep;
}
