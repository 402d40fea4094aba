/* The text of each kind of screen. */
import type { Span } from '../lab/terminal/table-cells.ts';
import { shuffle } from '../questions/option-order.ts';
import { optionsOf } from '../questions/options.ts';
import { splitCodeSpans } from '../ui/code-span.ts';
import type { Caption } from './caption.ts';
import type { Outcome, Step } from './deck.ts';
import { classifyLine, classifyMark, findMarks } from './marked-cells.ts';
import type { Screen, TaskOutline } from './screens.ts';

/** Output with column headings scrolls sideways if it has to. Anything else wraps. */
const TABLE = /^([A-Z][A-Z-]+ {2}|\+-{3})/;

export function captionOf(
  step: Step,
  screen: Screen<readonly Element[], HTMLElement>,
  outcomes: readonly Outcome[],
  isRunning: boolean,
): Caption {
  const isFull = step.stage === undefined;
  switch (screen.kind) {
    case 'title':
      return { ...describeTitle(), isFull, fit: 'alone' };
    case 'text':
    case 'point': {
      const isAlone = step.showsOneRequest && screen.text && screen.text === step.explanation;
      const point = screen.kind === 'point' && step.point;
      const heading = point
        ? Object.assign(create('h1', 'is-point'), { innerHTML: point })
        : create('h1', '', step.title);
      const blocks = screen.text ?? [];
      // The text points at the quorum calculator, so the two share a page.
      const fit = blocks.some((block) => block.matches('.q-quorum')) ? 'grow' : 'text';
      return { heading, blocks, isFull, fit: isAlone ? 'alone' : fit };
    }
    case 'ask':
    case 'answer':
      return {
        ...describeQuestion(screen.question, screen.kind === 'answer'),
        isFull,
        fit: 'grow',
      };
    case 'end':
      return { ...describeEnd(), isFull, fit: 'alone' };
    default: {
      if (step.isFigure) return describeFigure(step, screen.task);
      const task = step.tasks[screen.task]!;
      const heading = create('h1', 'is-task', ...formatCode(task.text));
      const outcome = screen.kind === 'result' ? outcomes[screen.task] : undefined;
      const blocks = outcome?.flatMap((act) => describeAct(act, task)) ?? [];
      return { heading, blocks, fit: isRunning ? 'running' : 'output' };
    }
  }
}

/** The page of text that the room last saw. */
function describeFigure(step: Step, task: number): Caption {
  const { explainedTask = task, explanation, parts, title } = step;
  const introduction = parts.flatMap((part) => ('text' in part ? part.text : []));
  const blocks = (task > explainedTask && explanation) || introduction;
  return { heading: create('h1', '', title), blocks, fit: 'last' };
}

const readTitle = (): string => document.querySelector('h1:not(.q-present *)')!.textContent;

/** It leaves out the page's description, which may answer a prediction. */
function describeTitle(): Pick<Caption, 'heading' | 'blocks'> {
  return {
    heading: create('h1', 'is-cover', readTitle()),
    blocks: [create('p', '', 'Experiments on a live, simulated cluster')],
  };
}

function describeEnd(): Pick<Caption, 'heading' | 'blocks'> {
  return {
    heading: create('h1', 'is-cover', 'The end'),
    blocks: [create('p', '', `That was “${readTitle()}”. Any questions?`)],
  };
}

function describeQuestion(
  choice: HTMLElement,
  isRevealed: boolean,
): Pick<Caption, 'heading' | 'blocks'> {
  const copy = (element: Element | null | undefined): Node[] => [
    ...(element?.cloneNode(true).childNodes ?? []),
  ];
  const written = optionsOf(choice);
  // Without a reader's seed, the letters are the same in every room.
  const options =
    choice.dataset['order']?.split(' ').map((at) => written[+at]!) ??
    shuffle(written, written[0]!.name);
  const list = create('div', 'q-present-options not-content');
  const reasons: Element[] = [];
  for (const [at, { nextElementSibling: text, value }] of options.entries()) {
    const letter = String.fromCodePoint(65 + at);
    const isRight = isRevealed && value === choice.dataset['right'];
    const state = isRight ? 'is-right' : isRevealed ? 'is-wrong' : '';
    const mark = create('b', '', isRight ? `✓ ${letter}` : letter);
    list.append(create('div', state, mark, create('span', '', ...copy(text))));
    const why = copy(choice.querySelectorAll('.why')[+value]);
    if (!isRevealed || why.length === 0 || !(isRight || choice.matches('.quiz'))) continue;
    const lead = create('strong', '', isRight ? `${letter} is right. ` : `Not ${letter}. `);
    reasons[isRight ? 'unshift' : 'push'](create('p', 'q-present-reason', lead, ...why));
  }
  const heading = create('h1', '', ...copy(choice.querySelector('legend > :last-child')));
  return { heading, blocks: [list, ...reasons] };
}

function describeAct(
  { command, isRunning, note = '', output = '' }: Outcome[number],
  task: TaskOutline,
): Element[] {
  const state = isRunning ? 'is-running' : '';
  if (command === undefined) return [create('p', `q-present-note ${state}`, ...formatCode(note))];
  const kind = TABLE.test(output) ? 'is-table' : '';
  // A mark that spans columns needs their spacing as it was printed.
  const canNarrow = kind && !task.marks?.some((mark) => mark.includes('  '));
  const text = (canNarrow ? narrowTable(output) : output).replace(/^\n+/, '');
  const lines = text === '' ? [] : text.split('\n');
  const marks = findMarks(lines, task);
  return [
    create(
      'div',
      `q-present-lines not-content ${state}`,
      ...`$ ${command}`.split('\n').map((line) => create('div', 'is-command', line)),
      ...lines.map((line, at) =>
        create('div', `${kind} ${classifyLine(line)}`, ...markSpans(line || ' ', marks[at]!)),
      ),
    ),
  ];
}

function markSpans(line: string, spans: readonly Span[]): (Node | string)[] {
  const marked = spans.flatMap(({ end, start }, at) => [
    line.slice(spans[at - 1]?.end ?? 0, start),
    create('mark', classifyMark(line.slice(start, end)), line.slice(start, end)),
  ]);
  return [...marked, line.slice(spans.at(-1)?.end ?? 0)];
}

/** Takes a space from between the columns, unless an empty cell would then misalign them. */
function narrowTable(table: string): string {
  const gap = / ( {2,})/g;
  const counts = new Set(table.split('\n').map((row) => row.match(/ {3,}/g)?.length));
  return counts.size === 1 ? table.replace(gap, '$1') : table;
}

function formatCode(text: string): (Node | string)[] {
  return splitCodeSpans(text).map((part, at) => (at % 2 === 0 ? part : create('code', '', part)));
}

function create(tag: string, className: string, ...children: (Node | string)[]): HTMLElement {
  const element = Object.assign(document.createElement(tag), { className });
  element.append(...children);
  return element;
}
