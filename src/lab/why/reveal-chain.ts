/**
 * Scrolls the diagram to the chain's first cause, since a phone may be showing only dimmed hosts.
 * `scrollIntoView` would also scroll the page around an embedded lab.
 */
export function revealChain(): void {
  const marks = '.q-view-stage .q-why-mark';
  const mark = document.querySelector(`${marks}.is-cause`) ?? document.querySelector(marks);
  const frame = mark?.closest('.q-diagram-frame, .q-ring');
  if (!mark || !frame) return;
  const { height, top } = frame.getBoundingClientRect();
  frame.scrollTop += mark.getBoundingClientRect().top - top - height / 2;
}
