/* Reads a chapter's steps from its stepper's pages. */
import { frame, selectStep } from '../chapter/frame/frame.ts';
import { labOf, pages, stepOf } from '../chapter/stepper/pages.ts';
import { readStep } from './chapter-step.ts';
import type { Deck, Step } from './deck.ts';
import { DemoStage } from './demo-stage.ts';
import type { LabDriver } from './lab-driver.ts';

/** By page. A caption takes a page's elements away, so each is read once, for all its clusters. */
const readSteps = new Map<HTMLElement, Step>();

/** Reads the steps for the open lab. After a change of cluster, read them again. */
export function readChapter(lab: LabDriver, figurePlace: HTMLElement): Deck {
  const { id } = lab.session.words;
  // The stepper writes a fragment of its own into a URL that has none.
  const isLinked = location.hash !== '' && !history.state?.isTurned;
  return {
    steps: pages.map((page) =>
      (labOf(page) ?? id) === id
        ? readOwnStep(page, lab, figurePlace)
        : readStep(page, undefined, lab),
    ),
    first: frame.at,
    title: isLinked || frame.at > 0 ? 'skipped' : 'shown',
    turnTo(step) {
      lab.keyPicture.hide();
      selectStep(step, 'jump');
      return frame.at === step && (labOf(pages[step]!) ?? id) === id;
    },
  };
}

/** For a page that needs the open lab, or none. */
function readOwnStep(page: HTMLElement, lab: LabDriver, figurePlace: HTMLElement): Step {
  const known = readSteps.get(page);
  const stepId = labOf(page) === undefined ? undefined : stepOf(page);
  if (known && stepId === undefined) return known;

  const step = maybeStageDemo(readStep(page, stepId, lab), figurePlace);
  if (known) return { ...step, parts: known.parts, explanation: known.explanation };
  readSteps.set(page, step);
  return step;
}

/** On a page without a step in the lab, a demo is the stage. The text below it comes last. */
function maybeStageDemo(step: Step, place: HTMLElement): Step {
  const blocks = step.parts.flatMap((part) => ('text' in part ? part.text : []));
  const at = blocks.findIndex((block) => block.matches('[data-demo]'));
  if (step.stage || at === -1) return step;
  const stage = new DemoStage(blocks[at] as HTMLElement, place);
  const after = blocks.slice(at + 1);
  return {
    ...step,
    parts: [{ text: blocks.slice(0, at) }, ...step.parts.filter((part) => !('text' in part))],
    tasks: stage.tasks,
    explanation: after.length > 0 ? after : undefined,
    stage,
    isFigure: true,
  };
}
