/* Reads a Markdown file into everything that a page needs to show and run it. */
import type { LessonText } from '../../lessons/kit/definition/steps.ts';
import {
  LabFileError,
  NewerReleaseError,
  readLabFile,
  type MarkdownLab,
} from '../../markdown/index.ts';
import { isLabFile } from '../../markdown/is-lab-file.ts';
import { Mistakes } from '../../markdown/mistakes.ts';
import { readPageText } from '../../markdown/page-text.ts';
import { parseText, plainTextOf, summarize } from '../../markdown/plain-text.ts';
import { decodeLabFile, normalizeText } from '../../markdown/text.ts';
import type { LabDocument, ReadReply, ReadRequest } from '../protocol/lab-file.ts';
import { checkLoneLinks, findLostPath } from './check-links.ts';
import { checkPath } from './check-path.ts';
import { describeLab } from './lab-text.ts';
import { repairLists } from './list-markers.ts';

/** Stands for a `<` that the parser mustn't see. A backslash would show inside a code span. */
const HIDDEN_BRACKET = '\ue001';

export function readDocument(request: ReadRequest): ReadReply {
  try {
    const { name } = request;
    const bytes = 'bytes' in request ? request.bytes : new TextEncoder().encode(request.text);
    const file = readLabFile(bytes, name, 'bytes' in request ? {} : request);
    const { generation, version } = file;
    const source = { name, text: normalizeText(decodeLabFile(bytes)), version, generation };
    const words = describeForCard(file);
    const written = { source, file, words, isLab: isLabFile(file), ...readPageText(file) };
    // Repaired lists may exceed a limit that the file as written is within.
    const lab = new Mistakes().attempt(() => withPath(written)) ?? written;
    return request.sitePages ? withCheckedLinks(lab, request.sitePages) : { lab };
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

/** A path's faults are only warnings, since its link has to open for those who already have it. */
function withPath(written: LabDocument): LabDocument {
  if (written.file.steps.length > 0) return written;

  const file = { ...written.file, visibleText: repairLists(written.file.visibleText) };
  const isChanged = file.visibleText !== written.file.visibleText;
  const repaired = isChanged ? { ...written, file, ...readPageText(file) } : written;
  const found = written.isLab ? [findLostPath(repaired) ?? []].flat() : checkPath(repaired);
  const warnings = [...file.warnings, ...found].toSorted((one, other) => one.line - other.line);
  const lab = written.isLab ? written : repaired;
  return { ...lab, file: { ...lab.file, warnings } };
}

function withCheckedLinks(lab: LabDocument, sitePages: readonly string[]): ReadReply {
  const { mistakes, warnings } = checkLoneLinks(lab, sitePages);
  const [first, ...others] = mistakes;
  if (first) return { mistake: { ...first, ...(others.length > 0 && { others }) } };
  const file = { ...lab.file, warnings: [...lab.file.warnings, ...warnings] };
  return { lab: { ...lab, file, unlinked: warnings } };
}

/** The card shows plain text, and only the start of a step, whose whole text is on the page. */
function describeForCard(file: MarkdownLab): LessonText {
  const words = describeLab(file);
  const title = flattenLabTitle(file);
  const remind = (heading: string | undefined): string =>
    heading === undefined ? '' : `First run the commands under “${flattenTitle(heading)}”. `;
  const steps = words.steps.map((step, at) => ({
    ...step,
    title: step.title === file.title ? title : flattenTitle(step.title),
    text: (
      remind(file.steps[at]!.prerequisite) +
      (file.isIncident ? summarize(file.opening) : describeTask(step.text))
    ).trim(),
    hints: step.hints.map(flatten),
  }));
  return { ...words, title, summary: summarize(file.opening), steps };
}

/** A runbook's paragraphs comment on its blocks, so they make no sense without them. */
function describeTask(markdown: string): string {
  return /^\*\*Expect\*\*/m.test(markdown)
    ? 'Follow this step’s text, and compare each command’s output with what it says to expect.'
    : summarize(markdown);
}

function flatten(markdown: string): string {
  return plainTextOf(parseText(markdown));
}

/** As a heading's text, so that a leading "1." isn't taken for a list. */
function flattenTitle(title: string): string {
  return flatten(`# ${title}`).replaceAll('`', '');
}

/** A tag is formatting only in a heading that closes it. Otherwise, it's text, like `<node>`. */
function flattenLabTitle({ isTitleInFrontmatter, title }: MarkdownLab): string {
  const isFormatting = (name: string): boolean =>
    !isTitleInFrontmatter &&
    (['br', 'img'].includes(name) || title.toLowerCase().includes(`</${name}>`));
  const hidden = title.replaceAll(/<(?=\/?([a-z]+)[\s/>])/gi, (bracket, name: string) =>
    isFormatting(name.toLowerCase()) ? bracket : HIDDEN_BRACKET,
  );
  return flattenTitle(hidden).replaceAll(HIDDEN_BRACKET, '<');
}
