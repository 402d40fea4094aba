/*
 * The only demo code that a page loads up front. It answers a click at once, and loads the rest
 * once the reader may need a demo. Clicks wait for that in order.
 */
import type * as openDemos from './open-demos.ts';
import { load } from '../ui/loading/report.ts';

/** A control's id, or one of the buttons in a demo's head. */
export type Choice = { readonly control: string } | { readonly tool: string };

/** One promise keeps the clicks in order. Separate imports can resolve in any order. */
let rest: Promise<typeof openDemos | undefined> | undefined;

function loadRest(): Promise<typeof openDemos | undefined> {
  return (rest ??= load('The demo', import('./open-demos.ts')));
}

export function prepareDemos(): void {
  const roots = [...document.querySelectorAll<HTMLElement>('[data-demo]')];
  const watch = (): void => void loadRest().then((one) => one?.watchDemos(roots, openDemo));
  const unpackAll = (): void => roots.forEach(unpackOutcome);
  addEventListener('beforeprint', unpackAll);
  matchMedia('print').addEventListener('change', unpackAll);
  // On a phone, text fills the first screen, and someone who stops there needs no engine.
  if (matchMedia('(width < 50rem)').matches && !location.hash && !location.search && window === top)
    addEventListener('scroll', watch, { once: true });
  else watch();
  const wanted = new URLSearchParams(location.search).get('embed');
  if (wanted?.startsWith('demo-')) {
    const named = document.getElementById(wanted);
    const root = named?.closest<HTMLElement>('[data-demo]') ?? roots[0]!;
    root.classList.add('is-embedded');
    if (named?.dataset['panelAnchor']) root.dataset['only'] = named.dataset['panelAnchor'];
  }
  for (const root of roots) {
    for (const one of switchesOf(root)) one.dataset['first'] = one.getAttribute('aria-checked')!;
    root.addEventListener('click', (event) => handleClick(root, event));
  }
}

const switchesOf = (root: Element): NodeListOf<HTMLElement> =>
  root.querySelectorAll('[role=switch]');

function handleClick(root: HTMLElement, event: Event): void {
  const button = (event.target as Element).closest<HTMLElement>('button, [data-playground]');
  if (!button || button.getAttribute('aria-disabled') === 'true') return;
  const { control, playground, share, tool } = button.dataset;
  if (share !== undefined) return void loadRest().then((one) => one?.shareDemo(root, share));
  if (playground !== undefined) {
    // Queued clicks aren't in the link yet, so live-demo.ts follows it once they are.
    if (!root.matches('[data-used]:not([data-state=open], [data-state=failed], .q-figure)')) return;
    event.preventDefault();
    return void root.toggleAttribute('data-leaving', true);
  }
  choose(root, control === undefined ? { tool: tool! } : { control });
}

function choose(root: HTMLElement, choice: Choice): void {
  const { control, tool } = choice as { control?: string; tool?: string };
  for (const one of switchesOf(root)) {
    const isOn = one.getAttribute('aria-checked') === 'true';
    if (tool === 'reset') one.setAttribute('aria-checked', one.dataset['first']!);
    else if (one.dataset['control'] === control) one.setAttribute('aria-checked', String(!isOn));
  }
  if (tool === undefined || tool === 'reset') root.toggleAttribute('data-used', tool === undefined);
  if (root.matches('.q-figure')) return openDemo(root, choice);

  const isStarting = root.dataset['state'] !== 'open';
  if (isStarting || control !== undefined) {
    root.querySelector('.q-demo-clock')!.textContent = isStarting ? 'Starting…' : 'Working…';
  }
  // Once the cluster has started, the sentence belongs to live-demo.ts.
  if (root.dataset['state'] === undefined && control !== undefined) {
    root.querySelector('.q-demo-text')!.textContent = 'Starting the cluster in your browser…';
  }
  openDemo(root, choice);
}

function openDemo(root: HTMLElement, choice?: Choice): void {
  // It's shown if the demo fails.
  unpackOutcome(root);
  void loadRest().then((one) =>
    one ? one.open(root, choice) : (root.dataset['state'] = 'failed'),
  );
}

function unpackOutcome(root: Element): void {
  const packed = root.querySelector('noscript');
  if (packed) packed.outerHTML = packed.textContent;
}
