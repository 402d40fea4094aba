/*
 * When a step passes, the diagram gets back the room that long output took, and the terminal
 * scrolls to the step's marks instead. Both last until the reader types or leaves the step, because
 * the last command, or the rest of *Solve*, may still be printing.
 */
import type { Terminal } from '@xterm/xterm';
import { findKeyTask } from '../../../labs/host/protocol/key-task.ts';
import type { StepText } from '../../../labs/lessons/kit/definition/steps.ts';
import type { LabSession } from '../session/lab-session.ts';
import { PROMPT, type MarkedText } from './find-marks.ts';
import { chooseMarks, frameMarks, isButtonAtTop } from './frame-marks.ts';
import { latestOutputOf, marksOf } from './mark-output.ts';

/** For a few frames after a resize, xterm.js scrolls by the old height. */
const SETTLES_MS = 150;
/** At the top, the button straddles the terminal's edge, so that it covers only one row. */
const BUTTON_RISE_PX = 9;
const READER_EVENTS = ['wheel', 'pointerdown', 'keydown'];

export function revealMarks(session: LabSession, step: StepText, allowed: Promise<void>): void {
  const { onType, shownStep, shownTerminal, terminalSize } = session;
  if (shownStep.peek() !== step.id) return;
  const showing = new AbortController();
  const { signal } = showing;
  const end = (): void => showing.abort();
  onType.add(end);
  session.signal.addEventListener('abort', end, { signal });
  const stops = [
    () => onType.delete(end),
    shownStep.subscribe((id) => id === step.id || end()),
    terminalSize.outputHeight.subscribe(() => terminalSize.shrink()),
  ];
  for (const stop of stops) signal.addEventListener('abort', () => stop());
  const terminal = session.feed(shownTerminal.peek()).terminal.peek();
  void allowed.then(() => {
    if (terminal?.element && !signal.aborted) keepInView(terminal, step, signal);
  });
}

/** The key task's marks, or else another task's, if they're in the latest output. */
function findKeyMarks(terminal: Terminal, { tasks = [] }: StepText): MarkedText[] {
  const key = tasks[findKeyTask(tasks)]!;
  // Its output may make the point with no mark, so others mustn't push that out of view.
  const first = key.marks ? terminal.buffer.normal.baseY - terminal.rows / 2 : 0;
  const others = tasks.map((task) => marksOf(terminal, task).filter(({ row }) => row >= first));
  return chooseMarks([...others, marksOf(terminal, key)], latestOutputOf(terminal));
}

function keepInView(terminal: Terminal, step: StepText, signal: AbortSignal): void {
  const place = terminal.element!.closest<HTMLElement>('.q-screen')!;
  const { normal } = terminal.buffer;
  const typedAt = (row: number): string | undefined =>
    PROMPT.exec(normal.getLine(row)?.translateToString(true) ?? '')?.[1];
  let [hasMoved, isReleased] = [false, false];
  const release = (): void => void (isReleased = true);
  const scroll = (row: number, leftPx: number): void => {
    place.dispatchEvent(new Event('q-reveal'));
    terminal.scrollToLine(row);
    place.scrollLeft = leftPx;
  };
  const back = createBackButton(() => {
    release();
    if (document.activeElement === back) terminal.focus();
    showPrompt();
  });
  const showPrompt = (): void => {
    if (back.isConnected) scroll(normal.baseY, 0);
    back.remove();
  };
  const update = (): void => {
    const { baseY, cursorY, viewportY } = normal;
    // The reader had scrolled back already.
    if (!hasMoved && viewportY < baseY) return;
    if (isReleased && viewportY === baseY && place.scrollLeft === 0) back.remove();
    if (isReleased || place.clientWidth === 0) return;
    // A running command and a half-typed line stay in view.
    if (typedAt(baseY + cursorY) !== '') return showPrompt();
    const cellPx = place.querySelector('.xterm-screen')!.clientWidth / terminal.cols;
    const size = { rows: terminal.rows, columns: Math.floor(place.clientWidth / cellPx) - 1 };
    const { column, row } = frameMarks(findKeyMarks(terminal, step), {
      ...size,
      endRow: baseY,
      isCommand: (at) => typedAt(at) !== undefined,
    });
    if (row === baseY && column === 0) return showPrompt();
    hasMoved = true;
    scroll(row, column * cellPx);
    const marks = step.tasks?.flatMap((task) => marksOf(terminal, task)) ?? [];
    const isAtTop = isButtonAtTop(marks, { column, row }, size);
    back.style.insetBlock = isAtTop ? `${place.offsetTop - BUTTON_RISE_PX}px auto` : '';
    if (!back.isConnected) place.after(back);
  };
  let timer = setTimeout(update, SETTLES_MS);
  const schedule = (): void => {
    clearTimeout(timer);
    timer = setTimeout(update, SETTLES_MS);
  };
  const listeners = [terminal.onRender(schedule), terminal.onWriteParsed(schedule)];
  const options = { capture: true, passive: true, signal };
  for (const type of READER_EVENTS) place.addEventListener(type, release, options);
  place.addEventListener('scroll', schedule, options);
  signal.addEventListener('abort', () => {
    clearTimeout(timer);
    for (const listener of listeners) listener.dispose();
    showPrompt();
  });
}

/** Without its prompt, the terminal would look busy. */
function createBackButton(onClick: () => void): HTMLButtonElement {
  const button = document.createElement('button');
  button.type = 'button';
  button.className = 'q-to-prompt';
  button.textContent = 'Back to the prompt';
  button.addEventListener('click', onClick);
  return button;
}
