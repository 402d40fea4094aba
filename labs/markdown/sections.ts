/* Divides a document at its `##` headings, and sorts each section's blocks by what they're for. */
import type { Focus } from '../lessons/kit/definition/focus.ts';
import { readCodeBlock, type CodeBlock } from './code-blocks.ts';
import { findPromptHosts } from './commands.ts';
import type { CodeElement, Element, LineRange } from './elements.ts';
import { readFocus } from './focus.ts';
import type { Frontmatter } from './frontmatter.ts';
import {
  LabFileError,
  type CheckBlock,
  type CommandBlock,
  type ManualStep,
  type Warning,
} from './markdown-lab.ts';
import { findMissedCommands } from './missed-commands.ts';
import type { Mistakes } from './mistakes.ts';
import { AppliedSettings } from './settings/apply.ts';

export interface Section {
  /** Undefined for the text before the first `##` heading. */
  readonly heading: (LineRange & { readonly text: string }) | undefined;
  readonly hints: (LineRange & { readonly text: string })[];
  readonly blocks: CommandBlock[];
  readonly manualSteps: ManualStep[];
  readonly skippedLines: number[];
  readonly checks: CheckBlock[];
  focus?: Focus;
  readonly files: (LineRange & { readonly path: string; readonly text: string })[];
  /** The checks, solutions, hints and HTML comments, which the reader doesn't see in the text. */
  readonly hidden: LineRange[];
  readonly warnings: Warning[];
}

const COMMANDS_MAX = 1_000;

export function readSections(
  elements: readonly Element[],
  frontmatter: Frontmatter,
  mistakes: Mistakes,
): Section[] {
  const { settings, topology } = frontmatter;
  const allCode = elements.filter((element) => element.kind === 'code');
  const applied = settings && new AppliedSettings(settings, allCode, topology);
  const sections = [makeSection(undefined)];
  let commandCount = 0;
  for (const element of elements) {
    const section = sections.at(-1)!;
    if (element.kind === 'heading') {
      if (element.depth === 2) sections.push(makeSection(element));
      else if (section.checks.length > 0) {
        const message =
          'Only a `##` heading starts a new step. This text is part of the one above.';
        section.warnings.push({ line: element.line, message });
      }
    } else if (element.kind === 'code') {
      const code = mistakes.attempt(() => readCodeBlock(element, topology, applied));
      if (code) commandCount += addCode(section, element, code, applied);
      if (code) mistakes.attempt(() => addFocus(section, element, code, frontmatter));
      if (commandCount <= COMMANDS_MAX) continue;
      throw new LabFileError(element.line, `A lab has at most ${COMMANDS_MAX} commands.`);
    } else if (element.kind === 'hint' || element.kind === 'comment') {
      if (element.kind === 'hint') section.hints.push(element);
      section.hidden.push(element);
    }
  }
  sections[0]!.warnings.push(...(applied?.findWarnings() ?? []));
  return sections;
}

function makeSection(heading: Section['heading']): Section {
  return {
    heading,
    hints: [],
    blocks: [],
    manualSteps: [],
    skippedLines: [],
    checks: [],
    files: [],
    hidden: [],
    warnings: [],
  };
}

/** Returns the number of commands in the block. */
function addCode(
  section: Section,
  element: CodeElement,
  code: CodeBlock,
  settings: AppliedSettings | undefined,
): number {
  if (code.kind === 'skipped') {
    section.skippedLines.push(element.line);
    return 0;
  }
  if (code.kind === 'file') {
    settings?.noteFile(element);
    section.files.push({ ...element, ...code });
    return 0;
  }
  // A command in a hint is only a suggestion.
  const isInHint = element.line <= (section.hints.at(-1)?.endLine ?? 0);
  if (!isInHint) section.warnings.push(...findMissedCommands(element, code));
  if (code.kind === 'sample') return 0;
  if (!settings && findPromptHosts(element.code).length > 1) {
    const message = 'A block runs in one place, but its prompts name several hosts. Split it.';
    section.warnings.push({ line: element.line, message });
  }
  if (code.kind === 'check') section.checks.push(...code.checks);
  else if (code.kind === 'solution' || !isInHint) {
    section.blocks.push(...code.blocks);
    section.manualSteps.push(...code.manualSteps);
  }
  if (code.kind !== 'commands') section.hidden.push(element);
  return new Set(code.blocks.flatMap(({ commands }) => commands)).size;
}

function addFocus(
  section: Section,
  element: CodeElement,
  { kind }: CodeBlock,
  frontmatter: Frontmatter,
): void {
  const context = { frontmatter, isCheck: kind === 'check', earlier: section.focus };
  const { focus, warning } = readFocus(element, context);
  if (focus) section.focus = focus;
  if (warning) section.warnings.push(warning);
}
