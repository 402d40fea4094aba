/* Warns about the lines of a path that its author probably meant as items, times or headings. */
import type { LabDocument, Warning } from '../protocol/lab-file.ts';
import {
  isAsideTitle,
  isItemLink,
  listPathEntries,
  listReferences,
  textOfItem,
  toSitePath,
  withoutAsides,
  type PathEntry,
} from '../protocol/page-links.ts';
import { findStatedMinutes, looksLikeTime } from '../protocol/stated-time.ts';
import { withoutFencedCode } from './list-markers.ts';

const LIST_ITEM = /^(\s*)(?:[-+*]|\d+[.)])\s/;
/** Such as `→`, `a)`, `Step 3:`, a heading's `#` or a table's `|`. */
const OTHER_MARKERS = [
  /^\s*[^\p{L}\p{N}\s[(<>*_`"“'‘!]/u,
  /^\s*\d+ ?[.:)-]?\s*\[/,
  /^\s*(?:\(?\p{L}|[ivx]+)[.)]\s/iu,
  /^\s*\**(?:\d+[.)]|(?:step|day) \d+)/i,
];
const ONLY_A_LINK = /^\s*(?:\[[^\]]*\]\([^)]*\)|<?https?:\S+)(?: *\([^)]*\))?\s*$/;
const STARTS_WITH_LINK = /^\s*(?:\[[^\]]*\]\(|<?https?:)/;
const SECOND_ITEM = /\)[^[]{0,200}\s(?:\d+[.)]|•) ?\[/;
/** Brackets that don't make a link, or a page of the course without any. */
const BROKEN_LINK = /\]\s*\(|\)\[|\]\[|\[\[|(?:^|[\s([])(?:\/[\w/-]+\/|[\w./-]+\.md)(?![\w/])/;

const NOT_AN_ITEM = 'This link isn’t an item of the path';
const ADD_MARKER = 'with `- ` or `1. ` to make it one.';

/** @param page Its `visibleText` must be the text that its `body` was made from. */
export function checkPath(page: LabDocument): Warning[] {
  const lines = withoutFencedCode(page.file.visibleText.split('\n'));
  const entries = listPathEntries(page);
  const links = listReferences(withoutAsides(page.body)).filter(isItemLink);
  const linkLines = new Set(links.map(({ line }) => line));
  const itemLines = new Set(entries.map(({ link }) => link.line));
  const missed = [...linkLines].flatMap((line) => {
    const message = itemLines.has(line) ? undefined : explainMissedLink(lines, line, itemLines);
    return message === undefined ? [] : { line, message };
  });

  // Any page may have a table of links. Only links to the course suggest a path.
  const isMeant = missed.some(({ line }) =>
    links.some((link) => link.line === line && toSitePath(link.url)),
  );
  if (entries.length === 0 && !isMeant) return [];

  const linked = new Set(listReferences(page.body).map(({ line }) => line));
  return [
    ...missed,
    ...entries.flatMap((entry) => checkEntry(entry, lines[entry.link.line - 1]!)),
    ...lines.flatMap((text, at) => (linked.has(at + 1) ? [] : checkUnlinkedLine(text, at + 1))),
    ...checkTimedItems(lines, linked, itemLines),
  ];
}

function explainMissedLink(
  lines: readonly string[],
  line: number,
  itemLines: ReadonlySet<number>,
): string | undefined {
  const text = lines[line - 1]!;
  const above = lines[line - 2] ?? '';
  const quoted = text.replace(/^\s*(?:> ?)+/, '');
  if (quoted !== text) {
    return LIST_ITEM.test(quoted)
      ? `${NOT_AN_ITEM}, because it’s in a quote. Remove the \`>\`.`
      : undefined;
  }

  const indent = LIST_ITEM.exec(text)?.[1];
  if (indent === undefined) {
    const hasMarker = OTHER_MARKERS.some((marker) => marker.test(text));
    if (!hasMarker && !standsAlone(text, above)) return undefined;

    const start = lines.slice(0, line - 1).findLast((other) => /^\S/.test(other)) ?? '';
    return !hasMarker && /^\s/.test(text) && LIST_ITEM.test(start)
      ? `${NOT_AN_ITEM}, because it’s part of the item above. ` +
          `Replace its indentation ${ADD_MARKER}`
      : `${NOT_AN_ITEM}, because it isn’t in a list. Start its line ${ADD_MARKER}`;
  }

  const parent = lines
    .slice(0, line - 1)
    .findLastIndex((other) => /\S/.test(other.slice(0, indent.length)));
  if (itemLines.has(parent + 1)) {
    return (
      `${NOT_AN_ITEM}, because it’s indented below the one on line ${parent + 1}. ` +
      'Remove the indentation, or move the link into that item’s text.'
    );
  }
  return (
    `${NOT_AN_ITEM}. Its list needs a blank line above it, and a link in at least half ` +
    'of its items. If it’s only for reference, move it below `## See also`.'
  );
}

/** False for a link that's on a new line only because its sentence was wrapped. */
function standsAlone(text: string, above: string): boolean {
  const isWrapped = /[\p{L},]$/u.test(above) && !above.startsWith('#');
  if (!isWrapped && ONLY_A_LINK.test(text)) return true;
  // One item doesn't have two times.
  return STARTS_WITH_LINK.test(text) && statesTime(text) && statesTime(above);
}

function statesTime(text: string): boolean {
  return findStatedMinutes(text) !== undefined;
}

/** An item without a link may be a remark, but one with a time was meant to count. */
function checkTimedItems(
  lines: readonly string[],
  linked: ReadonlySet<number>,
  itemLines: ReadonlySet<number>,
): Warning[] {
  const message =
    'This item has a time but no link, so it isn’t part of the path. ' +
    'Add a link like `[Title](/start/)`, or remove the time.';
  const indents = new Set([...itemLines].map((line) => LIST_ITEM.exec(lines[line - 1]!)?.[1]));
  let isAside = false;
  return lines.flatMap((text, at) => {
    if (/^#+ /.test(text)) isAside = isAsideTitle(text);
    const indent = LIST_ITEM.exec(text)?.[1];
    if (isAside || indent === undefined || (indent !== '' && !indents.has(indent))) return [];

    const end = lines.findIndex(
      (other, next) => next > at && /\S/.test(other.slice(0, indent.length + 1)),
    );
    const block = lines.slice(at, end === -1 ? undefined : end);
    const hasLink = BROKEN_LINK.test(text) || block.some((_, next) => linked.has(at + next + 1));
    return !hasLink && statesTime(block.join(' ')) ? { line: at + 1, message } : [];
  });
}

function checkEntry({ item, link }: PathEntry, text: string): Warning[] {
  const { line } = link;
  if (SECOND_ITEM.test(text)) {
    return [{ line, message: 'Only this line’s first link is an item. Give each its own line.' }];
  }

  const hasTime = statesTime(textOfItem(item));
  // A title such as "Kubernetes (in 5 minutes)" isn't the author's estimate.
  if (hasTime || !looksLikeTime(textOfItem(item, link))) return [];
  return [
    { line, message: 'This item’s time isn’t understood. Write it like `(20 min)` or `(1h 30m)`.' },
  ];
}

function checkUnlinkedLine(text: string, line: number): Warning[] {
  const label = /^(\*\*|__)(.+)\1:?\s*$/.exec(text)?.[2] ?? /^(\p{L}.*):\s*$/u.exec(text)?.[1];
  if (label !== undefined && isAsideTitle(label)) {
    const message =
      'This isn’t a heading, so the links below it are items of the path. ' +
      'To leave them out, start it with `## `.';
    return [{ line, message }];
  }

  if (!LIST_ITEM.test(text) || !BROKEN_LINK.test(text.replaceAll(/`[^`]*`/g, ''))) return [];
  const message =
    'This item has no link, so it isn’t part of the path. ' +
    'Write it like `[Title](/start/)`, with `%20` for a space in the URL.';
  return [{ line, message }];
}
