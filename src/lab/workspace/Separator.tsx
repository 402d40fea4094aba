import { signal, useSignal } from '@preact/signals';
import { useEffect, useRef } from 'preact/hooks';
import {
  directionOf,
  measurePane,
  resizePane,
  savePosition,
  restorePosition,
  type Divider,
} from './dividers.ts';

/** How far an arrow key moves a border, in percent. */
const STEP = 2;

/** The borders can always be dragged, but join the tab order only on request. */
const areHandlesShown = signal(false);

function showHandles(): void {
  areHandlesShown.value = true;
  requestAnimationFrame(() => document.querySelector<HTMLElement>('.q-separator.is-y')?.focus());
}

export function ResizeButton() {
  return (
    <button type="button" class="q-resize" onClick={showHandles}>
      Resize panes<small>Drag a border, or use the arrow keys.</small>
    </button>
  );
}

/**
 * A pane border that can be dragged or moved with the arrow keys. Enter or a double click resets it
 * to its default position.
 */
export default function Separator({ border }: { border: Divider }) {
  const { axis, label, max, min } = border;
  const share = useSignal(min);
  const drag = useRef<{ from: number; paneSize: number; parentSize: number }>();
  const read = (): void => {
    const { paneSize, parentSize } = measurePane(border);
    share.value = Math.round((paneSize / parentSize) * 100);
  };
  useEffect(() => {
    restorePosition(border);
    read();
  }, []);
  const go = (to: number | undefined): void => {
    resizePane(border, to);
    savePosition(border);
    read();
  };
  const placeOf = (event: PointerEvent): number => (axis === 'x' ? event.clientX : event.clientY);
  const keys: Readonly<Record<string, () => number | undefined>> = {
    [axis === 'x' ? 'ArrowLeft' : 'ArrowUp']: () => share.value - STEP * directionOf(border),
    [axis === 'x' ? 'ArrowRight' : 'ArrowDown']: () => share.value + STEP * directionOf(border),
    Home: () => min,
    End: () => max,
    Enter: () => undefined,
  };
  return (
    <div
      class={`q-separator is-${axis}`}
      role="separator"
      tabIndex={areHandlesShown.value ? 0 : undefined}
      aria-label={label}
      aria-orientation={axis === 'x' ? 'vertical' : 'horizontal'}
      aria-valuemin={min}
      aria-valuemax={max}
      aria-valuenow={share.value}
      title="Drag to resize, double-click to reset"
      onFocus={read}
      onKeyDown={(event) => {
        const key = keys[event.key];
        if (key === undefined) return;
        event.preventDefault();
        go(key());
      }}
      onDblClick={() => go(undefined)}
      onPointerDown={(event) => {
        drag.current = { from: placeOf(event), ...measurePane(border) };
        event.currentTarget.setPointerCapture(event.pointerId);
      }}
      onPointerMove={(event) => {
        if (drag.current === undefined) return;
        const { from, paneSize, parentSize } = drag.current;
        const moved = (placeOf(event) - from) * directionOf(border);
        resizePane(border, ((paneSize + moved) / parentSize) * 100);
        read();
      }}
      onLostPointerCapture={() => {
        drag.current = undefined;
        savePosition(border);
      }}
    />
  );
}
