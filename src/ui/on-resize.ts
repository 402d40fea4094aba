/**
 * Calls back in the frame after any of the elements changes size, and returns a function that stops
 * watching. Changing the layout in the observer itself raises a "ResizeObserver loop" page error.
 */
export function onResize(elements: readonly Element[], callback: () => void): () => void {
  let frame = 0;
  const observer = new ResizeObserver(() => {
    cancelAnimationFrame(frame);
    frame = requestAnimationFrame(callback);
  });
  for (const element of elements) observer.observe(element);
  return () => {
    cancelAnimationFrame(frame);
    observer.disconnect();
  };
}
