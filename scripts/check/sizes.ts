// Checks a built site's downloads and total size against limits: `node scripts/check/sizes.ts`.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { extname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { gzipSync } from 'node:zlib';
import type { HTMLElement } from 'node-html-parser';
import { parseHtml } from '../../src/ui/edit-html.ts';
import { dist, readPages } from '../build/built-site.mjs';
import { firstAnswerScripts, initialScripts, type Chapter } from '../build/page-scripts.ts';

export interface Download {
  readonly name: string;
  readonly limitKb: number;
  readonly files: readonly (readonly [name: string, bytes: number])[];
}

/** With gzip. `npm run bench` checks these too. */
export const firstAnswerLimitsKb = { stacked: 800, quorum: 480 };
const TEXT_PAGE_LIMIT_KB = 20;
/** Every file that is published, including the compressed copies. */
const SITE_LIMIT_MIB = 70;

function measureDownloads(): Download[] {
  return [
    { ...firstAnswer('stacked'), limitKb: firstAnswerLimitsKb.stacked },
    { ...firstAnswer('quorum'), limitKb: firstAnswerLimitsKb.quorum },
    { ...heaviestTextPage(), limitKb: TEXT_PAGE_LIMIT_KB },
  ];
}

export function firstAnswer(chapter: Chapter): Omit<Download, 'limitKb'> {
  const scripts = firstAnswerScripts(dist, chapter);
  return {
    name: `JavaScript before the first answer on /${chapter}/ (gzip)`,
    files: scripts.map((file) => [file, statSync(`${dist}${file}.gz`).size]),
  };
}

/** A text page is one without a lab. Inline scripts count, but lazily loaded ones don't. */
function heaviestTextPage(): Omit<Download, 'limitKb'> {
  const pages = readPages()
    .filter(({ redirect }) => redirect === undefined)
    .map(({ address, html }) => ({ address, page: parseHtml(html) }))
    .filter(({ page }) => !page.querySelector('[data-lab], [data-lesson], [data-incident]'))
    .map(({ address, page }) => ({
      name: `JavaScript of the heaviest text page, ${address} (gzip)`,
      files: [
        ...initialScripts(dist, page).map((file) => weigh(file, readFileSync(dist + file))),
        weigh('inline scripts', inlineScripts(page)),
      ],
    }));
  return pages.reduce((a, b) => (totalKb(b.files) > totalKb(a.files) ? b : a));
}

function inlineScripts(page: HTMLElement): string {
  return page
    .querySelectorAll('script:not([type^=application], [type=speculationrules])')
    .map(({ rawText }) => rawText)
    .filter(Boolean)
    .join('\n');
}

function weigh(name: string, code: Buffer | string): [string, number] {
  return [name, gzipSync(code, { level: 9 }).length];
}

export function totalKb(files: Download['files']): number {
  return files.reduce((sum, [, bytes]) => sum + bytes, 0) / 1_000;
}

/** Describes a download in one line. If it's over its limit, its largest files follow. */
export function checkDownload({ name, limitKb, files }: Download) {
  const kb = totalKb(files);
  const figure = `${name}: ${kb.toFixed(2)} kB`;
  if (kb <= limitKb) return { isOver: false, text: `${figure}, limit ${limitKb} kB` };
  const largest = files
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, 5)
    .map(([file, bytes]) => `${(bytes / 1_000).toFixed(1).padStart(8)} kB  ${file}`);
  const heading = `${figure} is over the limit of ${limitKb} kB. The largest files:`;
  return { isOver: true, text: [heading, ...largest].join('\n') };
}

/** Like `checkDownload`, for a whole site. @param site its folder, ending in `/` */
export function checkSite(site: string, limitMib: number) {
  const mibByType = new Map<string, number>();
  for (const file of readdirSync(site, { recursive: true, encoding: 'utf8' })) {
    const stats = statSync(site + file);
    const type = extname(file);
    if (stats.isFile()) mibByType.set(type, (mibByType.get(type) ?? 0) + stats.size / 2 ** 20);
  }
  const total = [...mibByType.values()].reduce((sum, mib) => sum + mib, 0);
  const figure = `The whole site: ${total.toFixed(1)} MiB`;
  if (total <= limitMib) return { isOver: false, text: `${figure}, limit ${limitMib} MiB` };
  const largest = [...mibByType]
    .toSorted(([, a], [, b]) => b - a)
    .slice(0, 5)
    .map(([type, mib]) => `${mib.toFixed(1).padStart(8)} MiB  *${type}`);
  const heading = `${figure} is over the limit of ${limitMib} MiB. The largest file types:`;
  return { isOver: true, text: [heading, ...largest].join('\n') };
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) {
  const results = [...measureDownloads().map(checkDownload), checkSite(dist, SITE_LIMIT_MIB)];
  for (const { text } of results) console.log(text);
  if (results.some(({ isOver }) => isOver)) process.exitCode = 1;
}
