import type { RefObject } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import type { WhyQuery } from '../../../labs/host/protocol/protocol.ts';
import { onResize } from '../../ui/on-resize.ts';
import type { LabSession } from '../session/lab-session.ts';

/** In the text's place, in a share of the terminal's, or below a diagram that has neither. */
export type Placement = 'text' | 'terminal' | 'below';

/** Tells why.css to make room, and moves the focus to the answer and back. */
export function usePlacement(
  element: RefObject<HTMLElement>,
  session: LabSession,
  placement: Placement,
  query: WhyQuery,
): void {
  useLayoutEffect(() => {
    const [panel, { dataset }] = [element.current!, document.documentElement];
    keepDiagramHeight(panel);
    dataset['why'] = placement;
    const terminals = panel.parentElement!.querySelector<HTMLElement>(':scope > .q-terminals');
    const fit = (): void => panel.style.setProperty('--height', `${terminals!.offsetHeight}px`);
    const stopFitting = terminals && onResize([terminals], fit);
    return () => {
      delete dataset['why'];
      stopFitting?.();
    };
  }, [placement]);

  useLayoutEffect(() => {
    const panel = element.current!;
    panel.scrollTop = 0;
    panel.focus({ preventScroll: true });
  }, [query]);

  // The panel only has its full height once the answer has arrived.
  useLayoutEffect(() => {
    if (placement === 'below') element.current!.scrollIntoView({ block: 'nearest' });
  }, [session.why.reply.value]);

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

/** On a phone, the answer takes room from the diagram, which scrolls instead of being redrawn. */
function keepDiagramHeight(panel: HTMLElement): void {
  const stage = panel.parentElement!.querySelector<HTMLElement>(':scope > .q-view-stage');
  if (!stage) return;
  panel.hidden = true;
  stage.style.setProperty('--q-diagram-height', `${stage.offsetHeight}px`);
  panel.hidden = false;
}

/** The opener may be gone, as the front page's button is after a repair. */
function restoreFocus(lab: Element, opener: Element | null | undefined): void {
  const fallbacks = lab.querySelectorAll('[data-target][tabindex="0"], .q-undo');
  for (const one of [opener, ...fallbacks]) {
    if (document.activeElement !== document.body) return;
    (one as HTMLElement | null | undefined)?.focus({ preventScroll: true });
  }
}
