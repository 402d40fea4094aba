/*
 * Rewrites a path's lists, as people type them or paste them from a word processor, as Markdown.
 * Every line keeps its number. A lab is never read this way, so no step's id depends on it.
 */
import { findElements } from '../../markdown/elements.ts';
import { Mistakes } from '../../markdown/mistakes.ts';

/** Word's own bullets are in the private use area, and its second level is an `o` and a tab. */
const BULLET =
  /^(\s*)(?:[•◦▪▫■□●○‣⁃∙·➢➤►\uf0a7\uf0b7\uf0d8]\s*|(?:[–—]|\\[-*+])\s+|o\t|[-+–—](?=\[))/;
/** A star that's closed later on the line is emphasis. */
const STAR = /^(\s*)\*(?=\[[^*]*$)/;
const NUMBER = /^(\s*)\(?(\d{1,3})\\?([.)])(?:\s+|(?=[\p{L}[<*_]))/u;
const ITEM = /^(\s*)(?:[-+*]|(\d{1,3})[.)])\s/;
const HAS_LINK = /\] ?[([]|https?:\/\//;
/** MkDocs indents the contents of a note or a tab. */
const ADMONITION = /^(?:!!!|\?\?\?\+?|===) /;
const CODE_INDENT = /^(?: {4}| {0,3}\t)/;

export function repairLists(text: string): string {
  const written = text.split('\n');
  const prose = withoutFencedCode(written).map(repairMarker);
  if (!prose.some((line) => ITEM.test(line) && HAS_LINK.test(line))) return text;

  const repaired = alignNumbers(outdentLists(prose));
  return repaired.map((line, at) => (prose[at] === FENCED ? written[at] : line)).join('\n');
}

/** Stands for a line of code. It's indented, since the block may be inside an item. */
const FENCED = '  ```';

export function withoutFencedCode(lines: readonly string[]): string[] {
  const prose = [...lines];
  for (const element of findElements(lines, 1, 0, new Mistakes())) {
    const isFenced = element.kind === 'code' && element.codeLine > element.line;
    if (isFenced) prose.fill(FENCED, element.line - 1, element.endLine);
  }
  return prose;
}

function repairMarker(line: string): string {
  const marked = line.replace(BULLET, '$1- ').replace(STAR, '$1* ').replace(NUMBER, '$1$2$3 ');
  if (!ITEM.test(marked)) return line;
  // A task list's box, as in `[x] (/a/)`, isn't a link's text.
  return marked.replace(/(?<!\[[ xX]?)\] (?=\((?:\/|https?:|[\w./-]+\.md\b)[^\s()]*\))/, ']');
}

/** Outside a list, Markdown takes an indented item for code, or for more of the paragraph. */
function outdentLists(lines: readonly string[]): string[] {
  let isInContainer = false;
  let margin = '';
  return lines.map((line, at) => {
    if (line.trim() === '' || line === FENCED) return line;
    if (margin !== '' && line.startsWith(margin)) return line.slice(margin.length);

    margin = '';
    const indent = ITEM.exec(line)?.[1];
    if (indent !== undefined && !isInContainer && CODE_INDENT.test(line)) {
      if (!hasLinkInBlock(lines, at)) return line;
      margin = indent;
      return line.slice(margin.length);
    }

    const startsBlock = /^\S/.test(line) && (line.startsWith('#') || !lines[at - 1]?.trim());
    if (indent !== undefined || ADMONITION.test(line)) isInContainer = true;
    else if (startsBlock) isInContainer = false;
    return line;
  });
}

/** Indented YAML has items too, but no Markdown links. */
function hasLinkInBlock(lines: readonly string[], start: number): boolean {
  const end = lines.findIndex((line, at) => at > start && /^\S/.test(line));
  return lines.slice(start, end === -1 ? undefined : end).some((line) => line.includes(']('));
}

/** An indented item whose number continues the outer list belongs to that list. */
function alignNumbers(lines: readonly string[]): string[] {
  let outer: { indent: string; number: number } | undefined;
  let innerNumber: number | undefined;
  return lines.map((line) => {
    const [, indent = '', digits] = ITEM.exec(line) ?? [];
    if (digits === undefined) {
      if (/^\S/.test(line)) outer = undefined;
      return line;
    }

    const number = Number(digits);
    const isIndented = outer !== undefined && indent.length > outer.indent.length;
    if (outer && isIndented && (number !== outer.number + 1 || innerNumber === number - 1)) {
      innerNumber = number;
      return line;
    }

    outer = { indent: isIndented ? outer!.indent : indent, number };
    innerNumber = undefined;
    return outer.indent + line.trimStart();
  });
}
