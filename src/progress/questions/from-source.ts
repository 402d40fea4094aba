/* Reads the props of `<Quiz>` and `<Predict>` from the syntax tree of one of the course's pages. */
import { createContext, runInContext } from 'node:vm';
import {
  mdxToMdast,
  type MdastNode,
  type MdxJsxFlowElement,
  type MdxJsxTextElement,
} from 'satteri';
import type { PageQuestion } from './page-question.ts';
import { storageKeys } from './storage-keys.ts';

export interface PageSource {
  readonly file: string;
  /** The MDX, without its frontmatter. */
  readonly body: string;
  /** The ids of its `##` headings, in order. */
  readonly headingIds: readonly string[];
}

type Element = MdxJsxFlowElement | MdxJsxTextElement;

/** Choice.astro describes these. */
interface ChoiceProps {
  readonly id?: string;
  readonly ask: string;
  readonly options: readonly { text: string; why?: string; right?: boolean }[];
  readonly ordered?: boolean | readonly number[];
  readonly context?: string;
  readonly step?: string;
}

interface PredictProps extends Omit<ChoiceProps, 'options' | 'step'> {
  readonly options: readonly (string | { text: string; why: string })[];
  readonly right: number;
}

/** Props are evaluated without the page's imports and variables, so using one throws. */
const emptyScope = createContext();

/** @throws if a question's props aren't static */
export function parseSourceQuestions({ file, body, headingIds }: PageSource): PageQuestion[] {
  const questions: PageQuestion[] = [];
  let headingCount = 0;
  const visit = (node: MdastNode): void => {
    if (node.type === 'heading' && node.depth === 2) headingCount += 1;
    if (node.type === 'mdxJsxFlowElement' || node.type === 'mdxJsxTextElement') {
      const heading = headingIds[headingCount - 1];
      for (const props of readChoices(node, file)) {
        questions.push(toQuestion(props, node.name === 'Predict', heading));
      }
    }
    if ('children' in node) node.children.forEach(visit);
  };
  visit(mdxToMdast(body, { features: { smartPunctuation: true }, position: false }));
  return questions;
}

function readChoices(element: Element, file: string): readonly ChoiceProps[] {
  if (element.name === 'Quiz') {
    return readProps<{ questions: ChoiceProps[] }>(element, file).questions;
  }
  if (element.name !== 'Predict') return [];
  const { options, right, ...props } = readProps<PredictProps>(element, file);
  // A prediction's content explains its right option, unless that has a reason of its own.
  const paragraphs = element.children.filter(({ type }) => type === 'paragraph');
  const explanation = paragraphs.map(textOf).join(' ');
  const choices = options.map((option, index) => {
    const { text, why } = typeof option === 'string' ? { text: option, why: '' } : option;
    return index === right ? { text, why: why || explanation, right: true } : { text, why };
  });
  return [{ ...props, options: choices }];
}

function readProps<Props>({ name, attributes }: Element, file: string): Props {
  const entries = attributes.map((attribute) =>
    attribute.type === 'mdxJsxAttribute'
      ? `${JSON.stringify(attribute.name)}: (${sourceOf(attribute.value)}\n)`
      : `${attribute.value}\n`,
  );
  try {
    return structuredClone(runInContext(`({${entries.join(',')}})`, emptyScope)) as Props;
  } catch (error) {
    throw new Error(
      `${file}: The props of <${name}> must be static on the course's pages, because review and ` +
        `the progress page read them from the source. ${String(error)}`,
      { cause: error },
    );
  }
}

/** A prop without a value is `true`. */
function sourceOf(value: string | { value: string } | null | undefined): string {
  return typeof value === 'string' ? JSON.stringify(value) : (value?.value ?? 'true');
}

function textOf(node: MdastNode): string {
  if (node.type === 'inlineCode') return `\`${node.value}\``;
  if (node.type === 'text') return node.value;
  return 'children' in node ? node.children.map(textOf).join('') : '';
}

function toQuestion(props: ChoiceProps, isPrediction: boolean, heading?: string): PageQuestion {
  const { id, ask, options, ordered, context, step } = props;
  const right = options.findIndex((option) => option.right);
  const keys = storageKeys({ id, ask, count: options.length, right });
  // Must agree with `optionText`, which reads the rendered option in the browser.
  const texts = options.map(({ text }) => text.replace(/`([^`]+)`/g, '$1').trim());
  return {
    stored: {
      name: keys.question,
      options: texts.map((text, index) => keys.options[index] ?? text),
      right,
    },
    isPrediction,
    heading: step ?? heading,
    context,
    ask: ask.trim(),
    options: options.map(({ text, why = '' }) => ({ text: text.trim(), why: why.trim() })),
    order: ordered === true ? [...options.keys()] : ordered || undefined,
  };
}
