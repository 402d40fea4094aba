import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { onResize } from '../../ui/on-resize.ts';
import { isTextBeside } from '../session/page/text-beside.ts';

/**
 * Docks a card at the bottom of the text column, if there is one. The card stays in the lab's part
 * of the document, so it keeps its state and is one Shift+Tab away from the toolbar.
 */
export default function CardDock({ children }: { children: ComponentChildren }) {
  const dock = useRef<HTMLDivElement>(null);
  const isDocked = isTextBeside.value;
  useEffect(() => (isDocked ? reserveRoom(dock.current!) : undefined), [isDocked]);
  return (
    <div class={isDocked ? 'q-dock is-docked' : 'q-dock'} ref={dock}>
      {children}
    </div>
  );
}

/**
 * Adds bottom padding, so that the docked card doesn't cover the end of the page, a focused control
 * or the text that Page Down scrolls to.
 */
function reserveRoom(dock: HTMLElement): () => void {
  const { style } = document.documentElement;
  const foot = document.querySelector<HTMLElement>('.split-foot')!;
  const update = (): void => {
    foot.style.paddingBottom = `${dock.offsetHeight}px`;
    // Drop the scroll padding while the lab has the focus. The terminal's prompt is level with the
    // card, so typing would otherwise scroll the text.
    const isInLab = document.activeElement?.closest('#lab');
    style.scrollPaddingBottom = isInLab ? '' : `${innerHeight - dock.offsetTop + 12}px`;
  };
  const stopResizing = onResize([dock], update);
  document.addEventListener('focusin', update);
  document.addEventListener('focusout', update);
  return () => {
    stopResizing();
    document.removeEventListener('focusin', update);
    document.removeEventListener('focusout', update);
    foot.style.paddingBottom = style.scrollPaddingBottom = '';
  };
}
