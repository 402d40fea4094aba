/*
 * Makes a double click or tap on any control act once. The second press is dropped wherever
 * it lands, since the first may have put another control under the pointer. Mark a control that's
 * meant to be pressed in quick succession, or its parent, with `data-repeatable`.
 *
 * Head.astro inlines this, so that its listeners come before all others.
 */
import { PressFilter } from './press-filter.ts';

const CONTROL =
  'a[href], button, label, summary, [type=checkbox], [type=radio], [role=button], [role=tab], ' +
  '[role=switch], [role=option], [data-target], [data-pick]';
/** A text field may be inside a label, and a double click there selects a word. */
const REPEATABLE = '[data-repeatable], textarea, input:not([type=checkbox], [type=radio])';

const filter = new PressFilter();
let isTouch = false;
let isDropped = false;
/** Whether the pointer has gone down, and the filter hasn't yet seen that press. */
let isNewPress = false;

function handlePointer({ pointerType }: PointerEvent): void {
  isTouch = pointerType !== 'mouse';
  isNewPress = true;
  isDropped = false;
}

/** A tap sends mouse events too, and a touch that scrolls doesn't. */
function handleMouse(event: MouseEvent): void {
  const { button, clientX: x, clientY: y, detail: count, target, timeStamp: atMs, type } = event;
  // The keyboard and `click()` have no count.
  if (count === 0 || button !== 0 || !(target instanceof Element)) return;
  // A control that cancels `pointerdown`, as the key row does, gets a click but no `mousedown`.
  if (type === 'mousedown' || (type === 'click' && isNewPress)) {
    isNewPress = false;
    const actsOnce = target.closest(CONTROL) !== null && target.closest(REPEATABLE) === null;
    isDropped = !filter.accepts({ actsOnce, atMs, count, isTouch, x, y });
  }
  if (!isDropped) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  // A screen reader may send a click without a press.
  if (type === 'click') isDropped = false;
}

addEventListener('pointerdown', handlePointer, true);
for (const type of ['mousedown', 'mouseup', 'click'] as const) {
  addEventListener(type, handleMouse, true);
}
