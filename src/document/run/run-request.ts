import type { Fault } from '../../../labs/host/protocol/protocol.ts';
import { findAnchor, frame, selectStep } from '../../chapter/frame/frame.ts';
import type { Run } from './run.ts';
import { pageLab } from '../../lab/loader.ts';
import type { LabSession } from '../../lab/session/lab-session.ts';
import type { LabPane } from '../../lab/session/lab-state.ts';
import { isNarrow, openSheet } from '../../ui/sheet.ts';
import { traceWhenTyped } from '../../lab/trace/trace-command.ts';
import { reportActivity, type CommandExit } from '../activity.ts';
import { clickOrderOf } from './click-order.ts';
import { formatOutcome, watchExitCode } from './command-outcome.ts';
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
export type RunRequest = CommandRequest | FaultRequest;

const WAITING = 'Waiting for the previous command…';
const CLEARED = 'Not run: removed from the queue.';
const STOPPED = 'The lab stopped.';

type Report = (status: RunStatus) => void;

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
  // run.css colors the button's message by its first words.
  const reportNotRun = (reason: string): void => {
    const label = `Not run: the lab ${reason}.`;
    if (panel) report({ label });
    else (source as Run).flash(label);
  };
  // Run all sends its later commands by itself, and the reader may have moved on by then.
  if (isOnScreen(source))
    selectStep(frame.steps.map(findAnchor).findLastIndex((one) => one && isBefore(one, source)));
  report({ label: 'Starting the lab…', isBusy: true });
  opening.then(
    (session) => {
      // Open the lab's sheet if it has a shared link to confirm or a failure to report.
      if (session.invitation.peek() ?? session.failure.peek()) openSheet();
      session.shownPart.value = 'fault' in request ? 'picture' : 'terminal';
      const act = (): void => {
        if ('fault' in request) injectFault(session, source, request, report);
        else runCommand(session, source, request, report);
      };
      // Wait until the lab is ready. Commands and faults are tracked within one run of the lab, and
      // a rewind or a crash recovery starts a new run.
      session.whenReady(act, () => reportNotRun('has stopped'));
    },
    () => reportNotRun('couldn’t be loaded'),
  );
}

function isOnScreen(element: Element): boolean {
  const { bottom, top } = element.getBoundingClientRect();
  return bottom > 0 && top < innerHeight;
}

function injectFault(
  session: LabSession,
  source: Element,
  { fault, message }: FaultRequest,
  report: Report,
): void {
  const handleDone = (isInjected: boolean): void => {
    report({ label: isInjected ? 'Done' : 'This needs the chapter’s other cluster.' });
    if (isInjected) reportActivity({ type: 'button', source });
  };
  const isSent = clickOrderOf(session).fault(fault, message, handleDone, () =>
    report({ label: CLEARED }),
  );
  if (!isSent) report({ label: WAITING, isBusy: true });
}

function runCommand(
  session: LabSession,
  source: Element,
  { command, machine = session.words.firstTerminal, trace }: CommandRequest,
  report: Report,
): void {
  const run = session.run.peek();
  let output: CommandOutput | undefined;
  let exitCode: (() => number) | undefined;
  const outcome = (): CommandExit => ({ code: exitCode!(), output: output!.text });
  const resume = (): void => session.togglePause();
  const stop = (): void => session.type(machine, '\x03');
  const update = (): void => {
    const text = output?.text ?? '';
    if (output?.isDone) return report({ label: formatOutcome(outcome()), output: text });
    if (session.run.peek() !== run || session.failure.peek() !== undefined) {
      queueMicrotask(stopListening);
      return report({ label: STOPPED, output: text });
    }
    const label = busyLabel(session, output);
    const action = isPaused(session) ? { resume } : { stop };
    report({ label, output: text, isBusy: true, ...(session.isReady.peek() && action) });
  };
  const handleOutput = (terminal: string, text: string): void => {
    if (terminal !== machine || output === undefined) return;
    const wasDone = output.isDone;
    output.write(text);
    update();
    if (output.isDone && !wasDone) reportActivity({ type: 'button', source, outcome: outcome() });
  };
  // Background jobs, such as a watch, keep printing under this command until the next one is typed.
  const handleInput = (terminal: string): void => {
    if (terminal === machine && output?.isDone) stopListening();
  };
  const handleChange = (): void => {
    if (!output?.isDone) update();
    else if (session.run.peek() !== run) stopListening();
  };
  const stopListening = (): void => {
    session.onOutput.delete(handleOutput);
    session.onType.delete(handleInput);
    for (const unsubscribe of subscriptions) unsubscribe();
  };
  session.onOutput.add(handleOutput);
  session.onType.add(handleInput);
  const subscriptions = [session.boot, session.failure, session.clock].map((state) =>
    state.subscribe(handleChange),
  );
  if (trace) traceWhenTyped(session, command);
  const handleTyped = (): void => {
    output = new CommandOutput();
    exitCode = watchExitCode(session, command);
    update();
  };
  clickOrderOf(session).runCommand(command, machine, handleTyped, () => {
    stopListening();
    report({ label: CLEARED });
  });
}

function busyLabel(session: LabSession, output: CommandOutput | undefined): string {
  if (!session.isReady.peek()) return 'Starting the lab…';
  if (isPaused(session)) return 'The lab is paused.';
  if (output === undefined) return WAITING;
  if (output.isFullScreen) return 'Continue in the terminal.';
  return session.clock.peek().fastForward ? 'Fast-forwarding…' : 'Running…';
}

function isPaused({ clock }: LabSession): boolean {
  const { isAsleep, speed } = clock.peek();
  return speed === 0 || isAsleep;
}
