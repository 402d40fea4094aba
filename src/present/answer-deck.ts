/* Reads the steps of a quick answer or of `/start/`: each section, and each demo within one. */
import type { Deck, Step } from './deck.ts';
import { DemoStage } from './demo-stage.ts';

const LEFT_OUT = 'script, style, template, .picker, q-choice';
/** From here on, `/start/` is for a reader on their own. */
const LAST = '#one-page-summary';

export function readAnswer(stagePlace: HTMLElement): Deck {
  const steps: Step[] = [];
  const anchors: string[] = [];
  let heading: Element = document.querySelector('h1')!;
  let text: Element[] | undefined;
  for (const block of listBlocks(document.querySelector('main .sl-markdown-content')!)) {
    if (block.querySelector(LAST)) break;
    if (block.matches('.level-h2, .level-h3'))
      [heading, text] = [block.querySelector('h2, h3')!, undefined];
    else if (block.matches('[data-demo]')) {
      const stage = new DemoStage(block as HTMLElement, stagePlace);
      steps.push({ title: stage.goal, parts: [{ text: [] }], tasks: stage.tasks, stage });
      anchors.push(block.id);
      text = undefined;
    } else if (text) text.push(block);
    else {
      steps.push({ title: heading.textContent, parts: [{ text: (text = [block]) }], tasks: [] });
      anchors.push(heading.id);
    }
  }
  return {
    steps,
    first: Math.max(0, anchors.indexOf(location.hash.slice(1))),
    turnTo(step) {
      history.replaceState(history.state, '', `#${anchors[step]}`);
      return true;
    },
  };
}

function listBlocks(parent: Element): Element[] {
  return [...parent.children].flatMap((child) => {
    if (child.matches('.distributions, [data-distribution]')) return listBlocks(child);
    const isAnchor = child.matches('a[id], p:has(> a[id])') && child.textContent.trim() === '';
    return isAnchor || child.matches(LEFT_OUT) ? [] : [child];
  });
}
