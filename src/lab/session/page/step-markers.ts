/* Finds the `<Step>` markers in a chapter. A page may have none, or only some. */

export function stepMarkers(): HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>('.split-text [data-step]')];
}

/** The id of the step whose section contains `element`. */
export function stepContaining(element: Element): string | undefined {
  return stepMarkers().findLast((marker) => isBefore(marker, element))?.dataset['step'];
}

export function isBefore(first: Node, second: Node): boolean {
  return (first.compareDocumentPosition(second) & Node.DOCUMENT_POSITION_FOLLOWING) !== 0;
}
