/* Reads one step from its page in the stepper. */
import { linesOf } from '../../labs/lessons/kit/checklists/steps.ts';
import type { Step } from './deck.ts';
import { canLookBack } from './key-picture.ts';
import type { LabDriver } from './lab-driver.ts';
import { LabStage } from './lab-stage.ts';
import { nameAction } from './screens.ts';

/** The reader's controls, and links that lead away from the step. */
const LEFT_OUT =
  '.level-h2, .q-checklist, .q-key-moment, ' +
  '.q-reveal, .q-why, .q-point, .q-repeat, .q-more-link, ' +
  'div.print\\:hidden, script, style, template, a[id]:empty, p:has(> a[id]:empty)';
/** A tangent, and a sentence about a control, which neither paper nor a room has. */
const SOLO_TEXT = '.q-tangent, p > span.print\\:hidden';
/** The live diagram stands in for these, as it does for a reader. */
const FIGURES = '.figure, .inside-figure';

/** @param stepId Undefined unless the page has a step in the lab that's open. */
export function readStep(page: HTMLElement, stepId: string | undefined, lab: LabDriver): Step {
  const { steps } = lab.session.words;
  const step = steps.find((one) => one.id === stepId);
  for (const aside of page.querySelectorAll(SOLO_TEXT)) aside.remove();
  // Nobody in a room can point at a name.
  for (const name of page.querySelectorAll('.q-name')) name.replaceWith(...name.childNodes);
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
        text: task.presenting?.text ?? task.text,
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
