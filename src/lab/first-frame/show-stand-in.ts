/* An inline script after the first frame. It fills the frame in before the first paint. */
import { LAST_SCREEN_PREFIX, readStoredJson } from '../../storage/stored.ts';
import { decided } from '../session/opening/page-opening.ts';
import { belongsTo, draw, showLastScreen } from './draw-stand-in.ts';
import type { FrameElement } from './last-screen.ts';

function showStandIn(frame: FrameElement): void {
  const standIn = frame.querySelector<HTMLElement>('.q-stand-in')!;
  takeClicks(standIn);
  const { lab, name, page, request } = decided.quorateOpening.opening;
  const step = page?.step;
  const start = [...frame.querySelectorAll('template')].find((one) => one.dataset['of'] === lab);
  const { covered = '', crowded, part, steps = '', views = '' } = start?.dataset ?? {};
  Object.assign(frame.dataset, { of: lab, part: part ?? frame.dataset['part'], steps });
  if (crowded !== undefined) frame.style.setProperty('--q-stage-min', 'var(--q-stage-crowded)');
  const share = readStoredJson('quorate:picture-share:1');
  if (typeof share === 'string')
    document.documentElement.style.setProperty('--q-picture-share', share);

  const record = readStoredJson(`quorate:record:${name}`) as { count?: unknown } | undefined;
  if (request || record?.count === 0) {
    if (!start || name !== lab || (step && !steps.split(' ').includes(step))) return;
    return draw(standIn, 'start', start.content);
  }
  const last = readStoredJson(LAST_SCREEN_PREFIX + name);
  if (!belongsTo(last, record, frame.dataset['build'])) return;
  // Another step's picture may be of another view, or answer this step's puzzle.
  const isOtherView = !views.split(' ').includes(`${step}=${last.tab}`);
  const isWrong = step && step !== last.step && (isOtherView || covered.split(' ').includes(step));
  showLastScreen(frame, standIn, isWrong ? { ...last, drawing: undefined } : last);
}

/** Marks the selected shape, for hand-over.ts. */
function takeClicks(standIn: HTMLElement): void {
  standIn.addEventListener('click', ({ target }) => {
    const shape = (target as Element).closest('[data-pick]');
    for (const one of standIn.querySelectorAll('[data-pick]')) {
      // Only one shape can be inspected, but every switch that's pressed counts.
      if (one !== shape && [one, shape].some((each) => each?.matches('[data-pick^="power/"]')))
        continue;
      one.toggleAttribute('data-picked', one === shape && !one.hasAttribute('data-picked'));
    }
  });
}

const element = document.currentScript!.previousElementSibling as FrameElement;
// A presentation has its own frame.
if ('present' in document.documentElement.dataset) element.remove();
else showStandIn(element);
