/* Shows a screen's text a page at a time, by hiding other pages' sentences, rows and lines. */
import { fillShortPages, findLastPage, paginate, splitSentences, type Page } from './paginate.ts';

export interface Caption {
  /** Repeated on each page. */
  readonly heading: Element;
  readonly blocks: readonly Element[];
  /** It takes the lab's room too. */
  readonly isFull?: boolean | undefined;
  /**
   * What happens if it doesn't fit above the diagram.
   *
   * - `text` takes more pages.
   * - `last` shows only the last of those pages.
   * - `grow` first takes room from the diagram.
   * - `output` does too, and if that isn't enough, takes all of the diagram's room.
   * - `running` shows only its end, so that the room can watch the diagram.
   * - `alone` always takes the diagram's room.
   */
  readonly fit: 'text' | 'last' | 'grow' | 'output' | 'running' | 'alone';
}

const UNIT = 'data-unit';
const CONTAINERS = 'ul, ol, table, tbody, blockquote, section:not(.not-content), .q-present-lines';
/** So that no page ends with only a command or a table's heading. */
const KEPT_WITH_PREVIOUS =
  ':is(.is-command, .is-heading) + *, :is(.is-command, .is-heading) + * + :not(.is-command)';

/** Puts `caption` in `place`, and returns a function for each page that shows that page. */
export function layOut(
  place: HTMLElement,
  { blocks, fit, heading, isFull }: Caption,
): (() => void)[] {
  const body = document.createElement('div');
  body.className = 'q-present-body sl-markdown-content';
  body.append(...blocks);
  place.replaceChildren(heading, body);
  place.parentElement!.toggleAttribute('data-full', isFull === true);
  for (const block of blocks) markUnits(block);
  const units = [...body.querySelectorAll(`[${UNIT}]`)];
  const parents = [...body.querySelectorAll('[data-units]')];
  const show = ([from, to]: Page): void => {
    for (const [at, unit] of units.entries()) {
      unit.toggleAttribute('data-off', at < from || at >= to);
    }
    for (const line of findContext(units[from])) line.removeAttribute('data-off');
    for (const parent of parents) {
      parent.toggleAttribute('data-off', !parent.querySelector(`[${UNIT}]:not([data-off])`));
    }
    place.scrollTop = 0;
  };
  const fits = (page: Page): boolean => (show(page), place.scrollHeight <= place.clientHeight);
  const starts = units.map((unit) => unit.getAttribute(UNIT) === 'start');
  // While it's measured, the caption has the greatest height that it may grow to.
  place.toggleAttribute('data-measuring', true);
  place.dataset['fit'] = fit;
  if (fit === 'output' && !fits([0, units.length])) place.dataset['fit'] = 'alone';
  let pages = fit === 'running' ? [findLastPage(units.length, fits)] : paginate(starts, fits);
  if (fit === 'output') pages = fillShortPages(pages, fits);
  if (fit === 'last') pages = pages.slice(-1);
  place.removeAttribute('data-measuring');
  return pages.map((page) => () => show(page));
}

/** What a page repeats if it starts with this line: the command, and a table's heading. */
function findContext(line: Element | undefined): Element[] {
  if (!line?.matches('.q-present-lines > :not(.is-command)')) return [];
  const command = [...line.parentElement!.querySelectorAll('.is-command')];
  let above: Element | null = line;
  while (above?.matches('.is-row')) above = above.previousElementSibling;
  const heading = above?.matches('.is-heading') ? [above] : [];
  return [...(command.length === 1 ? command : []), ...heading];
}

function markUnits(block: Element): void {
  if (block.matches(`[${UNIT}], [data-units], thead`)) return;
  const isContainer = block.matches(CONTAINERS) || block.matches('li:has(> :is(p, ul, ol, div))');
  if (!isContainer && !block.matches('p, li')) {
    return block.setAttribute(UNIT, block.matches(KEPT_WITH_PREVIOUS) ? '' : 'start');
  }
  block.setAttribute('data-units', '');
  if (!isContainer) return markSentences(block);
  for (const [at, child] of [...block.children].entries()) {
    // A hidden item isn't counted.
    if (block instanceof HTMLOListElement) child.setAttribute('value', String(block.start + at));
    markUnits(child);
  }
}

function markSentences(paragraph: Element): void {
  const sentences: (Node | string)[][] = [[]];
  for (const node of paragraph.childNodes) {
    const [first, ...others] = node instanceof Text ? splitSentences(node.data) : [node];
    sentences.at(-1)!.push(first!);
    sentences.push(...others.map((one) => [one]));
  }
  const spans = sentences
    .filter((nodes) => nodes.some((one) => one !== ''))
    .map((nodes, at) => {
      const span = document.createElement('span');
      span.setAttribute(UNIT, at === 0 ? 'start' : '');
      span.append(...nodes);
      return span;
    });
  paragraph.replaceChildren(...spans);
}
