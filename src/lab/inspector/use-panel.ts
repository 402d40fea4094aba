import type { Signal } from '@preact/signals';
import type { RefObject } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { targetId, type Target } from '../../diagram/target.ts';
import { isLowWindow, revealStage } from './low-window.ts';

export interface Panel {
  readonly close: () => void;
  /** Selects the target of a link in the panel. */
  readonly follow: (target: Target) => void;
  /** Returns to the previous target. Undefined until a link has been followed. */
  readonly back: (() => void) | undefined;
}

/** Handles the inspector's focus and history, and keeps its shape in view. */
export function usePanel(
  element: RefObject<HTMLElement>,
  selected: Signal<Target | undefined>,
): Panel {
  const target = selected.value;
  /** The shape selected in the diagram, then each link followed from it. */
  const trail = useRef<Target[]>([]);
  if (target && trail.current.at(-1) !== target) trail.current = [target];
  const pane = (): Element | undefined => element.current?.closest('.q-diagram-pane') ?? undefined;
  const shapeOf = (one: Target | undefined): SVGElement | null | undefined =>
    one && pane()?.querySelector<SVGElement>(`[data-target="${CSS.escape(targetId(one))}"]`);
  const close = (): void => {
    const shape =
      shapeOf(trail.current[0]) ?? pane()?.querySelector<SVGElement>('[data-target][tabindex]');
    shape?.focus({ preventScroll: true });
    if (shape?.closest('.q-view-stage')) revealStage(() => shape);
    selected.value = undefined;
  };

  useLayoutEffect(() => {
    const [panel, shape] = [element.current, shapeOf(target)];
    if (isLowWindow() && panel?.closest('.q-view-stage')) revealStage(() => shapeOf(target));
    else if (panel && shape) reveal(shape, panel);
    focusTitle(panel);
  }, [target]);

  // A live update can remove the focused link or button.
  const hadFocus = element.current?.contains(document.activeElement);
  useLayoutEffect(() => {
    if (hadFocus && document.activeElement === document.body) focusTitle(element.current);
  });

  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      // Elsewhere, Escape belongs to the terminal or to a menu.
      const isOurs = event.target === document.body || pane()?.contains(event.target as Node);
      if (event.key === 'Escape' && isOurs) close();
    };
    document.addEventListener('keydown', onKeyDown, true);
    return () => document.removeEventListener('keydown', onKeyDown, true);
  }, []);

  const show = (targets: Target[]): void => {
    trail.current = targets;
    selected.value = targets.at(-1);
  };
  return {
    close,
    follow: (next) => show([...trail.current, next]),
    back: trail.current.length > 1 ? () => show(trail.current.slice(0, -1)) : undefined,
  };
}

/** Given the dialog itself, Orca speaks all of its text as one string, without the links' names. */
function focusTitle(panel: HTMLElement | null): void {
  panel?.querySelector('h3')?.focus({ preventScroll: true });
}

const SHAPE_MARGIN_PX = 12;

/** Scrolls a shape out from under a bottom sheet: within a lab's stage, or else with the page. */
function reveal(shape: Element, panel: HTMLElement): void {
  const sheet = panel.getBoundingClientRect();
  if (sheet.left > 0 || sheet.top <= 0) return;
  if (shape.closest('.q-view-stage')) return shape.scrollIntoView({ block: 'center' });
  const covered = shape.getBoundingClientRect().bottom + SHAPE_MARGIN_PX - sheet.top;
  if (covered > 0) scrollBy({ top: covered });
}
