/**
 * Reads a Markdown file as a lab or an incident. docs/markdown-labs.md describes the format.
 *
 * The frontmatter chooses the cluster and its setup. The body is parsed as CommonMark, and its code
 * blocks become commands, files, checks and solutions. The result is plain data, which
 * labs/host/markdown/ runs. Every mistake is thrown as a `LabFileError` with a line number.
 */
import { sha256Hex } from '../cluster/encoding/public-key.ts';
import { readBody, type Body } from './body.ts';
import type { Element, LineRange } from './elements.ts';
import { readValidFields, type Frontmatter } from './frontmatter.ts';
import { LabFileError, type MarkdownLab, type MarkdownStep } from './markdown-lab.ts';
import { findInlineCommands, withoutAdaptAdvice } from './missed-commands.ts';
import { collectMistakes, type Mistakes } from './mistakes.ts';
import { chooseGeneration, withSavedCluster, type SavedCluster } from './saved-cluster.ts';
import { readSections, type Section } from './sections.ts';
import { annotateCommands, listValues } from './settings/annotate.ts';
import { findSkipComments } from './skip-comments.ts';
import { decodeLabFile, normalizeText, straightenShell } from './text.ts';
import { DEBRIEF, findSpoilers, findUnsetVariables } from './warnings.ts';

export { LabFileError } from './markdown-lab.ts';
export type * from './markdown-lab.ts';
export { NewerReleaseError } from './saved-cluster.ts';
export { FILE_BYTES_MAX } from './text.ts';

/** The parser's time grows with the square of the number of lists and quotes. */
export const LINES_MAX = 2_000;

const LAB_KEYS = ['cluster', 'setup', 'quorate'];

/** The Markdown that the reader sees of some consecutive sections. */
type TextOf = (sections: readonly Section[], omitted?: readonly LineRange[]) => string;
interface Outline extends Pick<MarkdownLab, 'opening' | 'steps' | 'closing' | 'closingBlocks'> {
  readonly debriefLine?: number;
  /** What the text leaves out, besides the checks, solutions and hints. */
  readonly omitted?: readonly LineRange[];
}

/**
 * @param name the title to use if the file has none
 * @param saved what a link or a saved lab has recorded for the file
 */
export function readLabFile(
  bytes: Uint8Array,
  name: string,
  saved: SavedCluster = {},
): MarkdownLab {
  const text = normalizeText(decodeLabFile(bytes));
  const { body, files, frontmatter, generation, sections } = collectMistakes((mistakes) =>
    parse(text, saved, mistakes),
  );
  const { elements, lines } = body;
  const { isIncident, lineCount, settings, setup } = frontmatter;
  const topology = withSavedCluster(frontmatter.topology!, generation!, saved.version);
  const heading = elements.find((element) => element.kind === 'heading');
  const titleHeading = heading?.depth === 1 ? [heading] : [];
  const title = frontmatter.title ?? titleHeading[0]?.text ?? name;

  const shown = withCorrectedCommands(lines, sections);
  const blocks = sections.flatMap((section) => section.blocks);
  const manualSteps = sections.flatMap((section) => section.manualSteps);
  const code = elements.filter((element) => element.kind === 'code');
  const printed = settings ? annotateCommands(shown, code, blocks, manualSteps) : shown;
  const textOf: TextOf = (some, omitted = []) => {
    if (some.length === 0) return '';
    const from = some[0]!.heading?.line ?? lineCount + 1;
    const to = sections[sections.indexOf(some.at(-1)!) + 1]?.heading?.line ?? lines.length + 1;
    const hidden = [...titleHeading, ...omitted, ...some.flatMap((section) => section.hidden)];
    return joinVisible(printed.slice(from - 1, to - 1), from, hidden);
  };
  const { omitted = [], ...outline } = isIncident
    ? outlineIncident(sections, textOf)
    : outlineLab(sections, title, textOf);
  const visible = elements.filter(
    (element) =>
      element.line < (outline.debriefLine ?? Infinity) &&
      !omitted.includes(element) &&
      element !== titleHeading[0],
  );
  const warnings = [
    ...frontmatter.warnings,
    ...body.warnings,
    ...sections.flatMap((section) => section.warnings),
    ...findSpoilers(visible, sections, isIncident),
    ...findUnsetVariables(sections),
  ]
    .map((one) => (settings ? withoutAdaptAdvice(one) : one))
    .toSorted((one, other) => one.line - other.line);
  const hidden = [...titleHeading, ...omitted, ...sections.flatMap((section) => section.hidden)];
  const visibleText = withoutHidden(shown, lineCount, hidden);
  const seen = blocks.filter(
    ({ line }) =>
      line < (outline.debriefLine ?? Infinity) && !hidden.some((one) => one.line === line),
  );
  const values = listValues(seen.flatMap(({ commands }) => commands));
  const { version } = topology;
  const id = `markdown/${sha256Hex(new TextEncoder().encode(version + text)).slice(0, 16)}`;
  const isPinned = frontmatter.pin !== undefined;
  const hasLabSettings = isPinned || frontmatter.keys.some((key) => LAB_KEYS.includes(key));
  const cluster = { topology, version, generation: topology.generation, isPinned, files, setup };
  const skippedLines = sections.flatMap((section) => section.skippedLines);
  const inlineCommands = findInlineCommands(lines.slice(0, outline.debriefLine), elements);
  const isAdapted = settings !== undefined;
  const lookups = settings?.values.flatMap(({ lookup }) => lookup ?? []) ?? [];
  const notes = { values, lookups, manualSteps, skippedLines, inlineCommands, warnings };
  const naming = { id, title, isTitleInFrontmatter: frontmatter.title !== undefined };
  const kind = { isIncident, isAdapted, hasLabSettings };
  const skipComments = findSkipComments(lines, elements, sections);
  return { ...naming, ...kind, ...cluster, visibleText, skipComments, ...notes, ...outline };
}

interface Parsed {
  readonly frontmatter: Frontmatter;
  /** Undefined if `clusterGeneration` has a mistake. */
  readonly generation: number | undefined;
  readonly body: Body;
  readonly sections: readonly Section[];
  readonly files: MarkdownLab['files'];
}

function parse(text: string, saved: SavedCluster, mistakes: Mistakes): Parsed {
  const lines = text.split('\n');
  if (lines.length > LINES_MAX) {
    throw new LabFileError(1, `The file has over ${LINES_MAX} lines. Split it into labs.`);
  }
  const frontmatter = readValidFields(lines, mistakes);
  const generation = mistakes.attempt(() => chooseGeneration(frontmatter, saved));
  let body = readBody(lines, frontmatter, mistakes);
  let sections = readSections(body.elements, frontmatter, mistakes);
  if (frontmatter.isIncident) {
    body = { ...body, elements: withDebriefSection(body, sections) };
    sections = readSections(body.elements, frontmatter, mistakes);
  }
  return { frontmatter, generation, body, sections, files: collectFiles(sections, mistakes) };
}

/**
 * Lets `# Debrief` start a section, as `## Debrief` does. Above a check it becomes a subheading,
 * which gets a warning. At the very top it's the title, as in `# Postmortem: DNS`.
 */
function withDebriefSection({ elements, lines }: Body, sections: readonly Section[]): Element[] {
  const topLine = 1 + lines.findIndex((line) => line.trim() !== '');
  const checks = sections.flatMap((section) => section.checks);
  const lastCheckLine = checks.at(-1)?.line ?? 0;
  return elements.map((element) => {
    if (element.kind !== 'heading' || element.depth > 1 || element.line === topLine) return element;
    if (!DEBRIEF.test(element.text)) return element;
    return { ...element, depth: element.line > lastCheckLine ? 2 : 3 };
  });
}

/** Readers copy commands from the text, so it must show them with their straight quotes. */
function withCorrectedCommands(lines: readonly string[], sections: readonly Section[]): string[] {
  const corrected = [...lines];
  const commands = sections.flatMap(({ blocks }) => blocks).flatMap((block) => block.commands);
  for (const { line, text } of commands) {
    for (const [offset, entered] of text.split('\n').entries()) {
      const index = line - 1 + offset;
      const straight = straightenShell(lines[index]!).trimEnd();
      if (straight.endsWith(entered.trim())) corrected[index] = straight;
    }
  }
  return corrected;
}

function outlineLab(sections: readonly Section[], title: string, textOf: TextOf): Outline {
  const steps: MarkdownStep[] = [];
  const ids = new Set<string>();
  let opening: string | undefined;
  let pending: Section[] = [];
  for (const section of sections) {
    pending.push(section);
    if (section.checks.length === 0) continue;
    const { heading } = section;
    // What precedes the first step is the introduction. Other text is shown with the next step.
    const shown = opening === undefined ? [section] : pending;
    opening ??= textOf(pending.slice(0, -1));
    const text = textOf(shown, heading && shown.length === 1 ? [heading] : []);
    const stepTitle = heading?.text ?? title;
    const line = shown[0]!.heading?.line ?? 1;
    const earlier = pending.find(
      (one) => one.heading && one.blocks.length > 0 && !shown.includes(one),
    );
    const step = makeStep(makeId(stepTitle, ids), stepTitle, text, pending);
    steps.push({ ...step, line, ...(earlier && { prerequisite: earlier.heading!.text }) });
    pending = [];
  }
  const rest = textOf(pending);
  const closingBlocks = pending.flatMap(({ blocks }) => blocks);
  return { opening: opening ?? rest, steps, closing: steps.length > 0 ? rest : '', closingBlocks };
}

/** An incident is one step, so that the checks don't give away the order of the fix. */
function outlineIncident(sections: readonly Section[], textOf: TextOf): Outline {
  const found = sections.findIndex(({ heading }) => DEBRIEF.test(heading?.text ?? ''));
  const ticket = found === -1 ? sections : sections.slice(0, found);
  const debrief = sections.slice(ticket.length);
  const [late] = debrief.flatMap(({ checks }) => checks);
  if (late)
    throw new LabFileError(late.line, `Move this check above \`## ${debrief[0]!.heading!.text}\`.`);
  const step = makeStep('fix', 'Find the cause and fix it', '', ticket);
  if (step.checks.length === 0) {
    throw new LabFileError(1, 'An incident needs a ```sh check block that tells when it’s fixed.');
  }
  const files = ticket.flatMap((section) => section.files);
  // A heading with nothing visible below it, such as `## Fix`, only holds hidden blocks.
  const bareHeadings = ticket.flatMap((section) => {
    const { heading } = section;
    return heading && textOf([section], [heading, ...files]) === '' ? [heading] : [];
  });
  const omitted = [...files, ...bareHeadings];
  const debriefLine = debrief[0]?.heading?.line;
  return {
    opening: textOf(ticket, omitted),
    steps: [step],
    closing: textOf(debrief),
    closingBlocks: [],
    omitted,
    ...(debriefLine !== undefined && { debriefLine }),
  };
}

function makeStep(id: string, title: string, text: string, from: readonly Section[]): MarkdownStep {
  const manualSteps = from.flatMap((section) => section.manualSteps);
  const focus = from.at(-1)?.focus;
  return {
    id,
    title,
    line: 1,
    text,
    hints: from.flatMap(({ hints }) => hints.map((hint) => hint.text)),
    blocks: from.flatMap(({ blocks }) => blocks),
    ...(manualSteps.length > 0 && { manualSteps }),
    checks: from.flatMap(({ checks }) => checks),
    ...(focus && { focus }),
  };
}

/** Returns a slug that isn't in `taken`, and adds it. */
function makeId(title: string, taken: Set<string>): string {
  const words = title.toLowerCase().match(/[\p{L}\p{N}]+/gu) ?? ['step'];
  let id = words.join('-');
  for (let number = 2; taken.has(id); number++) id = [...words, number].join('-');
  taken.add(id);
  return id;
}

/** Keeps the line numbers, so that the page can match each code block with its commands. */
function withoutHidden(
  lines: readonly string[],
  frontmatterLines: number,
  hidden: readonly LineRange[],
): string {
  const visible = blankOut(lines, 1, [{ line: 1, endLine: frontmatterLines }, ...hidden]);
  // Blank lines alone would join the lists on either side, and renumber the second one.
  for (const { line } of hidden) if (/^\S/.test(lines[line - 1]!)) visible[line - 1] = '<!-- -->';
  return visible.join('\n');
}

/** @param first the file's line number of `lines[0]` */
function blankOut(lines: readonly string[], first: number, hidden: readonly LineRange[]): string[] {
  const visible = [...lines];
  for (const { line, endLine } of hidden) {
    visible.fill('', Math.max(0, line - first), Math.max(0, endLine - first + 1));
  }
  return visible;
}

function joinVisible(
  lines: readonly string[],
  first: number,
  hidden: readonly LineRange[],
): string {
  return blankOut(lines, first, hidden)
    .join('\n')
    .replaceAll(/\n{3,}/g, '\n\n')
    .replace(/^\n+/, '')
    .trimEnd();
}

function collectFiles(sections: readonly Section[], mistakes: Mistakes): Record<string, string> {
  const files = new Map<string, Section['files'][number]>();
  for (const file of sections.flatMap((section) => section.files)) {
    const earlier = files.get(file.path) ?? file;
    if (earlier.text !== file.text) {
      const message = `Line ${earlier.line} already defines ${file.path}. Rename one of them.`;
      mistakes.add(file.line, message);
    }
    files.set(file.path, earlier);
  }
  return Object.fromEntries([...files].map(([path, { text }]) => [path, text]));
}
