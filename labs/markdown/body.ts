/* Finds the elements below the frontmatter, and warns about what they leave out. */
import { listCode, unwrapContainers } from './containers.ts';
import { findElements, type Element, type LineRange } from './elements.ts';
import type { Frontmatter } from './frontmatter.ts';
import type { Warning } from './markdown-lab.ts';
import { findCommandsInProse } from './missed-commands.ts';
import { findMissedHeadings } from './missed-headings.ts';
import { Mistakes } from './mistakes.ts';
import { PIN_KEY } from './pinned-generation.ts';

export interface Body {
  /** The whole file as plain Markdown, with its frontmatter emptied. */
  readonly lines: readonly string[];
  readonly elements: readonly Element[];
  readonly warnings: readonly Warning[];
}

interface StrayFrontmatter extends LineRange {
  readonly isToml: boolean;
  readonly keys: readonly string[];
}

const CONTAINER = /\{\{[<%]|<Tab|<details|^\s*(?:===|!!!|\?\?\?)/;

export function readBody(
  file: readonly string[],
  frontmatter: Frontmatter,
  mistakes: Mistakes,
): Body {
  const { lineCount, settings } = frontmatter;
  const written = file.slice(lineCount);
  const stray = settings || lineCount === 0 ? findStrayFrontmatter(written) : undefined;
  // The adapter leaves such frontmatter where it is, and puts its own above.
  if (stray && settings) written.fill('', stray.line - 1, stray.endLine);
  const body = settings ? unwrapContainers(written) : written;
  const elements = findElements(body, lineCount + 1, 0, mistakes);
  const hasContainers = !settings && body.some((line) => CONTAINER.test(line));
  // Mistakes in code that isn't read don't make the file unreadable.
  const contained = hasContainers
    ? new Mistakes().attempt(() => listCode(body, lineCount + 1))
    : [];
  const emptied = [...Array<string>(lineCount).fill(''), ...body];
  const warnings = [
    ...(stray ? warnAboutStray(stray, frontmatter) : []),
    ...findCommandsInProse(emptied, elements, contained ?? []),
    ...findMissedHeadings(emptied, elements, frontmatter.isIncident),
    ...elements
      .filter(({ kind }) => kind === 'other-markup')
      .map(({ endLine, line }) => {
        const canAdapt = contained?.some((code) => line <= code.line && code.line <= endLine);
        const message = 'This code isn’t run. Put it in a ```sh block, after a blank line';
        return { line, message: message + (canAdapt ? ', or run `quorate adapt`.' : '.') };
      }),
  ];
  return { lines: emptied, elements, warnings };
}

/** Frontmatter in TOML, or below a comment. */
function findStrayFrontmatter(body: readonly string[]): StrayFrontmatter | undefined {
  const lines = body
    .join('\n')
    .replaceAll(/<!--[^]*?(?:-->|$)/g, (comment) => comment.replaceAll(/./g, ''))
    .split('\n')
    .map((line) => line.trimEnd());
  const start = lines.findIndex((line) => line !== '');
  const end = lines.indexOf(lines[start]!, start + 1);
  if (end === -1 || !['---', '+++'].includes(lines[start]!)) return undefined;
  const inside = lines.slice(start + 1, end);
  const isToml = lines[start] === '+++';
  // Two thematic breaks can have ordinary text between them.
  const isYaml = inside.every(
    (line) => /^(?:[\w-]+:|[\s#-]|$)/.test(line) && !/```|~~~/.test(line),
  );
  const keys = inside.flatMap((line) => /^\[?([\w-]+) *[:=\]]/.exec(line)?.[1] ?? []);
  if (keys.length === 0 || !(isToml || (isYaml && inside[0] !== ''))) return undefined;
  return { line: start + 1, endLine: end + 1, isToml, keys };
}

function warnAboutStray(stray: StrayFrontmatter, { keys, lineCount }: Frontmatter): Warning[] {
  const line = lineCount + stray.line;
  if (lineCount > 0) {
    return ['cluster', PIN_KEY, 'setup']
      .filter((key) => stray.keys.includes(key) && !keys.includes(key))
      .map((key) => ({
        line,
        message: `Only the first frontmatter is read. Move \`${key}\` there.`,
      }));
  }
  const message = stray.isToml
    ? 'TOML frontmatter isn’t read. Write it as YAML between `---` lines'
    : 'This frontmatter isn’t read, because a comment comes first. Move the comment below it';
  return [{ line, message: `${message}, or run \`quorate adapt\`.` }];
}
