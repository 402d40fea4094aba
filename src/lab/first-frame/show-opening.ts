/* An inline script at the start of the lab's element. It selects the lab and the stepper's page. */
import { writeText } from '../../storage/stored.ts';
import { chooseOpening, READING_MODE_KEY } from '../session/opening/choose-opening.ts';
import { readOutline } from '../session/opening/outline.ts';
import { decided } from '../session/opening/page-opening.ts';
import { openArticle } from './open-article.ts';

const outline = readOutline(document.documentElement);
const opening = chooseOpening(outline, location, document.referrer, history.state?.sharedPage);
const { lab: lesson, page, profile } = opening;
decided.quorateOpening = { outline, opening };
Object.assign(document.currentScript!.parentElement!.dataset, { lesson, profile });
// Only the dev server gets this far: a build has start-worker.ts in its head.
if (opening.article) openArticle(opening.article);
if (opening.endsReadingMode) writeText(READING_MODE_KEY, undefined);
if (page) {
  const stepper = document.querySelector('.q-stepper')!;
  stepper.toggleAttribute('data-scripted');
  const shown = stepper.querySelectorAll('.q-page')[outline.pages.indexOf(page)]!;
  shown.toggleAttribute('data-shown');
  // The lab reads its run from the URL, as a reload will.
  if (opening.isResumed) history.replaceState(null, '', `#${shown.querySelector('h2')!.id}`);
}
