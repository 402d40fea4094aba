import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { WhyQuery } from '../../../labs/host/protocol/protocol.ts';
import { isRendered } from '../../ui/is-rendered.ts';
import { onResize } from '../../ui/on-resize.ts';
import { openSheet } from '../../ui/sheet.ts';
import type { LabSession } from '../session/lab-session.ts';
import { isNarrowWindow } from '../session/page/text-beside.ts';

/** In the text's place, or in a share of the terminal's. */
export type Placement = 'text' | 'terminal';

const SCROLL_KEY = /^(Arrow(Up|Down)|Page(Up|Down)|Home|End)$/;

/** Tells why.css to make room, and moves the focus to the answer and back. */
export function usePlacement(
  element: RefObject<HTMLElement>,
  session: LabSession,
  placement: Placement,
  query: WhyQuery,
): void {
  useLayoutEffect(() => {
    const [panel, { dataset }] = [element.current!, document.documentElement];
    // A window that has just become narrow shows only the text, until the lab's sheet is opened.
    const wasHidden = placement === 'terminal' && !isRendered(panel) && openSheet();
    keepDiagramHeight(panel);
    if (wasHidden) panel.focus({ preventScroll: true });
    const releaseText = placement === 'text' ? holdText(panel) : undefined;
    dataset['why'] = placement;
    const terminals = panel.parentElement!.querySelector<HTMLElement>(':scope > .q-terminals');
    const fit = (): void => panel.style.setProperty('--height', `${terminals!.offsetHeight}px`);
    const stopFitting = terminals && onResize([terminals], fit);
    return () => {
      delete dataset['why'];
      stopFitting?.();
      releaseText?.();
    };
  }, [placement, isNarrowWindow.value]);

  useLayoutEffect(() => {
    const panel = element.current!;
    panel.scrollTop = 0;
    panel.focus({ preventScroll: true });
  }, [query]);

  useLayoutEffect(() => {
    const panel = element.current!;
    const lab = panel.closest('.q-lab')!;
    const onKeyDown = ({ key, target }: KeyboardEvent): void => {
      // Elsewhere, Escape belongs to the terminal, the inspector or a menu.
      const isOurs = target === document.body || panel.contains(target as Node);
      if (key === 'Escape' && isOurs) session.why.close();
    };
    document.addEventListener('keydown', onKeyDown);
    return () => {
      document.removeEventListener('keydown', onKeyDown);
      // Wait until the panel has gone, and what it hid is back.
      queueMicrotask(() => restoreFocus(lab, session.why.opener));
    };
  }, []);
}

/** Keeps the hidden text from scrolling. `overscroll-behavior` does so only for a long answer. */
function holdText(panel: HTMLElement): () => void {
  const listeners = new AbortController();
  const hold = (event: Event): void => {
    const { ctrlKey, key, touches } = event as Partial<KeyboardEvent & TouchEvent>;
    const isZoom = ctrlKey || (touches?.length ?? 0) > 1 || (visualViewport?.scale ?? 1) > 1;
    const scrolls = !key || SCROLL_KEY.test(key) || (key === ' ' && event.target === panel);
    if (scrolls && !isZoom && panel.scrollHeight <= panel.clientHeight) event.preventDefault();
  };
  for (const type of ['wheel', 'touchmove', 'keydown'])
    panel.addEventListener(type, hold, { passive: false, signal: listeners.signal });
  return () => listeners.abort();
}

/** On a phone, the diagram keeps this height if the answer has enough room without it. */
function keepDiagramHeight(panel: HTMLElement): void {
  const stage = panel.parentElement!.querySelector<HTMLElement>(':scope > .q-view-stage');
  if (!stage) return;
  panel.hidden = true;
  stage.style.setProperty('--q-diagram-height', `${stage.offsetHeight}px`);
  panel.hidden = false;
}

/** The opener may be gone, as a failed command's button is after the next command. */
function restoreFocus(lab: Element, opener: Element | null | undefined): void {
  const fallbacks = lab.querySelectorAll('[data-target][tabindex="0"], .q-undo');
  for (const one of [opener, ...fallbacks]) {
    if (document.activeElement !== document.body) return;
    (one as HTMLElement | null | undefined)?.focus({ preventScroll: true });
  }
}
