/* Finds the items of a path that lead nowhere, and suggests what they meant. */
import { editDistance } from '../../shell/near-miss.ts';
import type { LabDocument, Warning } from '../protocol/lab-file.ts';
import { findSiteUrl, isAbsoluteUrl, listPathEntries, toSitePath } from '../protocol/page-links.ts';

const QUOTED_LENGTH_MAX = 100;
/** What it costs to match only the end of a URL, as when its folder is wrong or missing. */
const WRONG_FOLDER_EDITS = 1.5;

const HOST_NAME = /^(?:[\w-]+\.)+(?!md\b|markdown\b|mdx\b)[a-z]{2,}(?:[/:]|$)/i;

export interface LinkFindings {
  readonly mistakes: readonly Warning[];
  readonly warnings: readonly Warning[];
}

/**
 * For a file that travels by itself, in a link or an editor.
 *
 * @param pages The paths of the site's pages.
 */
export function checkLoneLinks(lab: LabDocument, pages: readonly string[]): LinkFindings {
  const mistakes: Warning[] = [];
  const warnings: Warning[] = [];
  for (const { link } of listPathEntries(lab)) {
    const { line, url } = link;
    if (isAbsoluteUrl(url) || findSiteUrl(url, pages)) continue;

    const isOwnFile = !HOST_NAME.test(url) && /^[^/]|^\/labs\/|\.md\b/.test(url);
    if (isOwnFile) {
      const message = `${quote(url)} leads somewhere only once you publish this file with \`--labs\`. To send this path as a link, put that lab's own link here.`;
      warnings.push({ line, message });
    } else {
      mistakes.push({ line, message: explainWrongLink(url, pages) });
    }
  }
  return { mistakes, warnings };
}

/** Someone may have added a command to a path, such as how to install kubectl. */
export function findLostPath({ body, file }: LabDocument): Warning | undefined {
  if (file.hasLabSettings || file.steps.length > 0) return undefined;

  const links = listPathEntries({ body, isLab: false }).map(({ link }) => link);
  const { closingBlocks } = file;
  const [block] = closingBlocks;
  const hasCourseLink = links.some(({ url }) => toSitePath(url) || url.includes('#md='));
  // A runbook may have a list of links too, but it's mostly commands, and they come first.
  const isMeant = hasCourseLink
    ? links.length >= closingBlocks.length || links[0]!.line < block!.line
    : links.length > Math.max(1, closingBlocks.length);
  if (!isMeant) return undefined;

  const reason = block
    ? `the commands on line ${block.line} make the file a lab. For a path, start each block of commands with \`\`\`sh skip`
    : 'a code block with a file name makes the file a lab. For a path, remove its `title`';
  return {
    line: links[0]!.line,
    message: `This list isn't a path, because ${reason}. For a lab, move the list below \`## See also\`.`,
  };
}

export function explainWrongLink(url: string, known: readonly string[]): string {
  if (HOST_NAME.test(url)) return `${quote(url)} has no scheme. Put \`https://\` in front of it.`;

  const written = simplify(url);
  const distances = known.map((candidate) => {
    const name = simplify(candidate);
    const ending = editDistance(lastPartOf(written), lastPartOf(name)) + WRONG_FOLDER_EDITS;
    return Math.min(editDistance(written, name), ending);
  });
  const nearest = known[distances.indexOf(Math.min(...distances))];
  return `There is no page at ${quote(url)}.${nearest ? ` Did you mean \`${nearest}\`?` : ''}`;
}

export function findLine({ file }: LabDocument, url: string): number {
  const lines = file.visibleText.split('\n');
  // One URL may be the start of another.
  const exact = lines.findIndex((text) => text.includes(`(${url})`));
  return (exact === -1 ? lines.findIndex((text) => text.includes(url)) : exact) + 1 || 1;
}

function quote(url: string): string {
  return `\`${url.slice(0, QUOTED_LENGTH_MAX).replaceAll(/[`\p{Cc}]/gu, '')}\``;
}

function simplify(url: string): string {
  return url
    .slice(0, QUOTED_LENGTH_MAX)
    .toLowerCase()
    .replaceAll(/[?#].*|^\/|\/(?=[?#]|$)/gs, '');
}

function lastPartOf(path: string): string {
  return path.slice(path.lastIndexOf('/') + 1);
}
