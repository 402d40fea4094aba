/* Reads one step from its page in the stepper. */
import type { Step } from './deck.ts';
import { canLookBack } from './key-picture.ts';
import type { LabDriver } from './lab-driver.ts';
import { LabStage } from './lab-stage.ts';
import { dropInstructions, wordForRoom } from './room-wording.ts';
import { linesOf, nameAction } from './screens.ts';

/** The reader's controls, and links that lead away from the step. */
const LEFT_OUT =
  '.level-h2, .q-checklist, .q-key-moment, ' +
  '.q-reveal, .q-why, .q-point, .q-repeat, .q-more-link, ' +
  'div.print\\:hidden, script, style, template, a[id]:empty, p:has(> a[id]:empty)';
/** The live diagram stands in for these, as it does for a reader. */
const FIGURES = '.figure, .inside-figure';

/** @param stepId Undefined unless the page has a step in the lab that's open. */
export function readStep(page: HTMLElement, stepId: string | undefined, lab: LabDriver): Step {
  const { steps } = lab.session.words;
  const step = steps.find((one) => one.id === stepId);
  for (const tangent of page.querySelectorAll('.q-tangent')) tangent.remove();
  // Nobody in a room can point at a name, and its markup would get in the way of rewording.
  for (const name of page.querySelectorAll('.q-name')) name.replaceWith(...name.childNodes);
  for (const paragraph of page.querySelectorAll(':scope > p, .q-why p:not(.q-point)')) {
    const html = dropInstructions(wordForRoom(paragraph.innerHTML));
    if (html === '') paragraph.remove();
    else if (html !== paragraph.innerHTML) paragraph.innerHTML = html;
  }
  const blocksOf = (parent: Element | null): Element[] =>
    [...(parent?.children ?? [])].filter(
      (block) => !block.matches(LEFT_OUT) && !(step && block.matches(FIGURES)),
    );
  const parts: Step['parts'][number][] = [];
  let text: Element[] | undefined;
  for (const block of blocksOf(page)) {
    // A room can't follow links.
    if (block.querySelector('h3[id^=further-reading]')) break;
    if (block.matches('q-choice')) parts.push({ prediction: block as HTMLElement });
    else if (block.matches('q-quiz')) {
      parts.push(...[...block.querySelectorAll<HTMLElement>('q-choice')].map((quiz) => ({ quiz })));
      text = undefined;
    } else if (text) text.push(block);
    else parts.push({ text: (text = [block]) });
  }
  const explanation = [
    ...page.querySelectorAll('.predict details > :not(summary, .answer)'),
    ...blocksOf(page.querySelector('.q-why > div:not([class])') ?? page.querySelector('.q-why')),
  ];
  return {
    title: page.querySelector('h2')!.textContent,
    parts,
    // A task with a link is done in another lab.
    tasks: (step?.tasks ?? [])
      .filter(({ link }) => link === undefined)
      .map((task) => ({
        ...task,
        text: wordForRoom(task.text),
        action: nameAction(linesOf(task)),
        followsPrediction: task.presenting?.followsPrediction,
      })),
    isUnguided: step?.isUnguided,
    showsOneRequest: step?.showsApiStages && (step.tasks ?? []).length > 1,
    isPictureLive: step && !canLookBack(step),
    point: page.querySelector('.q-point')?.innerHTML,
    explanation: explanation.length > 0 ? explanation : undefined,
    stage: step && new LabStage(lab, step),
  };
}
