/** Whether the window is so low that the lab scrolls: see low-window.css. */
export function isLowWindow(): boolean {
  return matchMedia('(width < 64rem) and (height < 24rem)').matches;
}

/** In a low window, scrolls to the stage once it's rendered, and to a shape in it if given one. */
export function revealStage(findShape?: () => Element | null | undefined): void {
  if (!isLowWindow()) return;
  const reveal = (): void => {
    // Why? closes the inspector too, and scrolls to its own answer.
    if (document.activeElement?.closest('.q-why-panel')) return;
    const shape = findShape?.();
    const room = shape?.closest('.q-diagram-frame, .q-ring')?.clientHeight ?? 0;
    shape?.scrollIntoView({
      block: shape.getBoundingClientRect().height > room ? 'start' : 'center',
    });
    document.querySelector('.q-view-stage')?.scrollIntoView({ block: 'start' });
  };
  // The diagram is redrawn a frame after its size has changed.
  requestAnimationFrame(() => requestAnimationFrame(() => setTimeout(reveal)));
}
