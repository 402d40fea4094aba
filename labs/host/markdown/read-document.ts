/* Reads a Markdown file into everything that a page needs to show and run it. */
import type { LessonText } from '../../lessons/kit/definition/steps.ts';
import {
  LabFileError,
  NewerReleaseError,
  readLabFile,
  type MarkdownLab,
} from '../../markdown/index.ts';
import { readPageText } from '../../markdown/page-text.ts';
import { parseText, plainTextOf, summarize } from '../../markdown/plain-text.ts';
import { decodeLabFile, normalizeText } from '../../markdown/text.ts';
import type { ReadReply, ReadRequest } from '../protocol/lab-file.ts';
import { describeLab } from './lab-text.ts';

export function readDocument(request: ReadRequest): ReadReply {
  try {
    const { name } = request;
    const bytes = 'bytes' in request ? request.bytes : new TextEncoder().encode(request.text);
    const file = readLabFile(bytes, name, 'bytes' in request ? {} : request);
    const { generation, version } = file;
    const source = { name, text: normalizeText(decodeLabFile(bytes)), version, generation };
    return { lab: { source, file, words: describeForCard(file), ...readPageText(file) } };
  } catch (error) {
    if (error instanceof RangeError) {
      return { mistake: { line: 1, message: 'The file’s formatting is nested too deeply.' } };
    }
    if (error instanceof NewerReleaseError) {
      return { mistake: { line: error.line, message: error.message, needsNewerRelease: true } };
    }
    if (!(error instanceof LabFileError)) throw error;
    const [first, ...others] = [error, ...error.others].map(({ line, message }) => ({
      line,
      message,
    }));
    return { mistake: { ...first!, ...(others.length > 0 && { others }) } };
  }
}

/** The card shows plain text, and only the start of a step, whose whole text is on the page. */
function describeForCard(file: MarkdownLab): LessonText {
  const words = describeLab(file);
  const flatten = (markdown: string): string => plainTextOf(parseText(markdown));
  // As a heading's text, so that a leading "1." isn't taken for a list.
  const flattenTitle = (title: string): string => flatten(`# ${title}`).replaceAll('`', '');
  const remind = (heading: string | undefined): string =>
    heading === undefined ? '' : `First run the commands under “${flattenTitle(heading)}”. `;
  const steps = words.steps.map((step, at) => ({
    ...step,
    title: flattenTitle(step.title),
    text: (
      remind(file.steps[at]!.prerequisite) + summarize(file.isIncident ? file.opening : step.text)
    ).trim(),
    hints: step.hints.map(flatten),
  }));
  return { ...words, title: flattenTitle(words.title), summary: summarize(file.opening), steps };
}
