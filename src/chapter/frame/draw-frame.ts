/* Keeps the markup of FrameHead.astro and FrameFoot.astro in step with frame.ts. */
import { findUnreadClosing, frame } from './frame.ts';
import { BACK_TO_PATH, findCurrentPath } from '../../progress/path/current-path.ts';
import { announce } from '../../ui/announce.ts';

/** How long a phone names a step that has just passed. */
const NEWS_MS = 6_000;

let drawnCount = '';
let newsTimer: ReturnType<typeof setTimeout> | undefined;

export function findPart(name: string): HTMLElement {
  return document.querySelector(`.q-frame-${name}`)!;
}

export function drawSteps(): void {
  const items = frame.steps.map(({ title }) => {
    const item = document.createElement('li');
    item.appendChild(document.createElement('button')).textContent = title;
    return item;
  });
  const segments = frame.steps.map(({ title }) =>
    Object.assign(document.createElement('span'), { title }),
  );
  findPart('steps').replaceChildren(...items);
  findPart('bar').replaceChildren(...segments);
  if (items.length === 0) document.querySelector('.split')!.classList.remove('is-framed');
}

export function drawProgress(): void {
  const { at, steps } = frame;
  const step = steps[at];
  if (step === undefined) return;
  const done = steps.map((_, index) => frame.isDone(index));
  const bar = findPart('bar');
  for (const [index, button] of findPart('steps').querySelectorAll('button').entries()) {
    const isRepeat = frame.isRepeat(index);
    for (const element of [button, bar.children[index]!]) {
      element.toggleAttribute('data-repeat', isRepeat);
      element.toggleAttribute('data-done', done[index]);
      element.ariaCurrent = index === at ? 'step' : null;
    }
    // Opening the menu moves the focus here. Without that, Orca reads all of its shortcuts instead.
    button.autofocus = index === at;
    const state = isRepeat ? 'done in Essentials' : 'done';
    button.ariaLabel = done[index] ? `${button.textContent} (${state})` : null;
  }
  bar.ariaLabel = `${done.filter(Boolean).length} of ${steps.length} steps done`;
  const count = `${at + 1} of ${steps.length}`;
  if (drawnCount !== count) {
    if (drawnCount && document.readyState === 'complete') announceStep(count, step.title);
    findPart('count').textContent = drawnCount = count;
  }
  const article = document.querySelector<HTMLAnchorElement>('.q-frame-read');
  if (article) article.hash = step.anchor;
  findPart('back').ariaDisabled = String(at === 0);
  const isLast = at === steps.length - 1 && findUnreadClosing() === undefined;
  // An incident highlights Check my fix instead.
  const isText = step.id === undefined && !document.querySelector('[data-incident]');
  drawNext(isLast, isText || frame.isTicked(at));
}

const SWITCH_HINT = 'Press Alt+Shift+W to switch between the text and the terminal.';

/**
 * From Next, the focus moves to the step's heading, which gives the title. Orca misses that move if
 * the focus was on the page that has just been hidden.
 */
function announceStep(count: string, title: string): void {
  const isFocusIn = (place: string): boolean => Boolean(document.activeElement?.closest(place));
  const sentences = [`Step ${count}.`];
  if (isFocusIn('#lab, .q-page')) sentences.push(title.replace(/(?<!\?)$/, '.'));
  const isText = document.querySelector('.q-stepper') && !frame.steps[frame.at]!.lab;
  if (!isText && isFocusIn('#lab, .q-why')) sentences.push(SWITCH_HINT);
  announce(sentences.join(' '), 'reply', 'step');
}

/** A phone can pass a step from the text, where there's no card to say so. */
export function announcePassed(title: string): void {
  const news = findPart('news');
  news.textContent = `Done: ${title}.`;
  clearTimeout(newsTimer);
  newsTimer = setTimeout(() => news.replaceChildren(), NEWS_MS);
}

function drawNext(isLast: boolean, isReady: boolean): void {
  const [button, link] = [findPart('next'), findPart('onward') as HTMLAnchorElement];
  // A stepper, then the lab, then the foot itself may name the next page.
  const source = document.querySelector<HTMLElement>('[data-next-href]:not(.q-frame-foot)');
  const { nextHref, nextLabel } = (source ?? findPart('foot')).dataset;
  const hadFocus = document.activeElement === button;
  // A chapter with another cluster to go isn't over yet.
  const path = nextHref!.includes('lab=') ? undefined : findCurrentPath();
  link.href = path?.url ?? nextHref!;
  link.title = path?.title ?? nextLabel!;
  if (path) link.textContent = BACK_TO_PATH;
  link.hidden = !isLast;
  button.hidden = isLast;
  if (hadFocus && isLast) link.focus();
  for (const control of [button, link]) control.classList.toggle('primary', isReady);
  findPart('open').classList.toggle('primary', !isReady);
}
