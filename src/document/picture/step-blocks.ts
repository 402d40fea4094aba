import { findAnchor, frame } from '../../chapter/frame/frame.ts';

const HEADING = 'h2, .sl-heading-wrapper.level-h2';

/**
 * The blocks of the selected step, up to the next step. The last step ends with its section. If the
 * text marks no steps, they all share its first section.
 */
export function findStepBlocks(): Element[] {
  const anchors: (Element | undefined)[] = frame.steps.map(findAnchor);
  const isUnmarked = anchors.length > 0 && !anchors.some(Boolean);
  const first = isUnmarked ? findText()?.firstElementChild : anchors[frame.at];
  const isLast = !anchors.slice(frame.at + 1).some(Boolean);
  const blocks: Element[] = [];
  let hasText = false;
  for (let block = first; block; block = block.nextElementSibling) {
    const isHeading = block.matches(HEADING);
    if ((isLast && isHeading && hasText) || (block !== first && anchors.includes(block))) break;
    hasText ||= !isHeading && block.textContent !== '';
    blocks.push(block);
  }
  // The next step's marker may follow its heading.
  return blocks.at(-1)?.matches(HEADING) ? blocks.slice(0, -1) : blocks;
}

function findText(): Element | null {
  return (
    document.querySelector('.split-text [data-lab-text]') ??
    document.querySelector('.split-text .sl-markdown-content')
  );
}
