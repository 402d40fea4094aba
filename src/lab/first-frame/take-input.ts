/* An inline script after the first frame's field. It keeps input there for hand-over.ts. */
import { formatDropped, leaveNotice } from '../session/queue/drop-notice.ts';
import { previewKeys } from '../session/terminal/preview-keys.ts';
import { CLEAR_LINE_KEYS } from '../session/terminal/shells.ts';
import { sequenceOf } from '../terminal/key-sequence.ts';
import { redirectTyping } from '../terminal/redirect-typing.ts';
import { findEarlyField, takeCarried, type EarlyField } from './carry-input.ts';
import { markInterruptedRuns } from './interrupt-early-runs.ts';

function add(field: EarlyField, keys: string): void {
  field.value += keys;
  field.nextElementSibling!.setAttribute('data-typed', previewKeys(field.value));
}

/** The field's own editing would be invisible, so editing keys are kept for the shell. */
function handleKey(field: EarlyField, event: KeyboardEvent): void {
  // A shortcut may turn the page.
  if (event.altKey) delete field.turnedAt;
  const keys = sequenceOf(event, /\S$/.test(field.value));
  if (keys === undefined) return;
  event.preventDefault();
  add(field, keys);
}

function handleClick({ isTrusted, target }: MouseEvent): void {
  const field = findEarlyField();
  // site/early-presses.ts repeats a click later.
  if (field === null || !isTrusted) return;
  const clicked = target as Element;
  if (clicked.closest('.split') && !clicked.closest('#lab')) field.turnedAt = field.value.length;
  const command = clicked.closest('.q-page .q-command-line');
  if (command === null || getSelection()?.type === 'Range') return;
  // A task's command is for the first terminal, whichever was in front last time.
  if (field.value === '') field.closest('.q-first-frame')!.removeAttribute('data-terminal');
  add(field, CLEAR_LINE_KEYS + command.textContent);
  if (field.offsetWidth === 0) document.querySelector<HTMLElement>('.q-frame-open')!.click();
  field.focus({ preventScroll: true });
}

function reportUnrun({ persisted }: PageTransitionEvent): void {
  const text = findEarlyField()?.value;
  if (text && !persisted)
    leaveNotice(formatDropped([{ kind: 'keys', terminal: '', text }], 'left'));
}

/** Chrome clears the focus when it applies the URL's fragment, as late as the end of the load. */
function keepFocus({ relatedTarget, target }: FocusEvent): void {
  const isByReader = relatedTarget !== null || document.documentElement.matches(':active');
  if (isByReader || !location.hash || !(target instanceof HTMLTextAreaElement)) return;
  if (document.hasFocus()) queueMicrotask(() => target.focus({ preventScroll: true }));
}

const field = findEarlyField();
const carried = takeCarried();
redirectTyping(carried !== undefined);
markInterruptedRuns();
if (field) {
  field.addEventListener('keydown', (event) => handleKey(field, event));
  field.addEventListener('input', () => add(field, ''));
  addEventListener('click', handleClick, true);
  addEventListener('pagehide', reportUnrun);
  addEventListener('focusout', keepFocus);
  addEventListener('load', () => {
    requestAnimationFrame(() => setTimeout(() => removeEventListener('focusout', keepFocus)));
  });
  if (carried?.keys) {
    add(field, carried.keys);
    field.focus({ preventScroll: true });
  }
}
