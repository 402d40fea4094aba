import { AFTER_S, BEFORE_S } from '../../../labs/host/protocol/comparison.ts';
import type { TrialResult, Layout, TrialRequest } from '../../../labs/host/protocol/comparison.ts';

export const TITLES: Readonly<Record<Layout, string>> = {
  stacked: 'Stacked etcd',
  external: 'External etcd',
};

/** A request that takes longer than this is drawn as delayed. */
const QUICK_S = 1;
/** The width of one second, in SVG units. */
const SECOND = 10;
const ROW = 24;
/** The height of a request's bar, by outcome. */
const heights = { worked: 8, waited: 16, failed: 24 };

/** Charts a client's reads and writes on one timeline, with the total downtime of each. */
export function drawOutcome(result: TrialResult): HTMLElement {
  const figure = document.createElement('figure');
  const title = document.createElement('figcaption');
  title.textContent = TITLES[result.layout];
  const sums = document.createElement('p');
  const reads = formatFailures(result.withoutReads);
  const writes = formatFailures(result.withoutWrites);
  sums.textContent = `Reads ${reads}. Writes ${writes}.`;
  figure.append(title, drawBands(result.requests), sums);
  return figure;
}

/** Draws a row of reads and a row of writes, with a bar at the start time of each request. */
function drawBands(requests: readonly TrialRequest[]): SVGSVGElement {
  const width = (BEFORE_S + AFTER_S) * SECOND;
  const svg = make('svg', { viewBox: `0 0 ${width} ${2 * ROW + 4}`, 'aria-hidden': 'true' });
  for (const request of requests) {
    const x = (request.start + BEFORE_S) * SECOND;
    const outcome = outcomeOf(request);
    const height = heights[outcome];
    const y = (request.kind === 'read' ? ROW : 2 * ROW + 4) - height;
    svg.append(make('rect', { x, y, width: 3, height, class: outcome }));
  }
  const lost = BEFORE_S * SECOND;
  svg.append(make('path', { d: `M${lost} 0V${2 * ROW + 4}`, class: 'lost' }));
  return svg as SVGSVGElement;
}

function outcomeOf({ start, end, hasWorked }: TrialRequest): keyof typeof heights {
  if (!hasWorked) return 'failed';
  return end - start > QUICK_S ? 'waited' : 'worked';
}

/** `seconds` is the sum of all failures, which may not have been consecutive. */
function formatFailures(seconds: number): string {
  if (seconds === 0) return 'never failed';
  return seconds >= AFTER_S
    ? 'failed for the whole minute'
    : `failed for ${seconds}\u00a0s in total`;
}

function make(name: string, attributes: Readonly<Record<string, string | number>>): SVGElement {
  const element = document.createElementNS('http://www.w3.org/2000/svg', name);
  for (const [key, value] of Object.entries(attributes)) element.setAttribute(key, String(value));
  return element;
}
