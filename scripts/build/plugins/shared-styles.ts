// Astro copies each small stylesheet into every page that might need it, and joins neighbors. The
// lab's panes have dozens, which add up to 40 kB a page. This moves each long run to a file that
// pages share, and links it in the same place, because the order of the rules matters.
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { listFiles } from '../../../command/site.mjs';

/** A stylesheet up to this size joins its neighbors, so it doesn't split a run into two files. */
const JOINED_MAX_BYTES = 16_000;
/** A shorter run isn't worth a request. */
const LINKED_MIN_CHARS = 4_000;

/** Must come before `webServerFiles`, which lists the site's files. */
export function sharedStyles(): AstroIntegration {
  let base = '/';
  return {
    name: 'quorate:shared-styles',
    hooks: {
      'astro:config:setup': ({ updateConfig }) => {
        updateConfig({ vite: { build: { assetsInlineLimit: isJoined } } });
      },
      'astro:config:done': ({ config }) => {
        base = config.base;
      },
      'astro:build:done': ({ dir }) => {
        const folder = fileURLToPath(dir);
        const files = new Map<string, string>();
        const pages: string[] = listFiles(folder).filter((path: string) => path.endsWith('.html'));
        for (const page of pages) {
          const html = readFileSync(folder + page, 'utf8');
          writeFileSync(folder + page, linkStyles(html, base, files));
        }
        for (const [path, css] of files) writeFileSync(folder + path, css);
      },
    },
  };
}

/** Other assets keep Vite's limit. */
function isJoined(file: string, content: Buffer): boolean | undefined {
  return file.endsWith('.css') ? content.length <= JOINED_MAX_BYTES : undefined;
}

/** @param files receives each linked file's content, by its path in the site */
export function linkStyles(html: string, base: string, files: Map<string, string>): string {
  const headEnd = Math.max(html.indexOf('</head>'), 0);
  const head = html.slice(0, headEnd).replace(/<style>(.*?)<\/style>/gs, (tag, css: string) => {
    if (css.length < LINKED_MIN_CHARS) return tag;
    const path = `_astro/styles.${createHash('sha256').update(css).digest('hex').slice(0, 8)}.css`;
    files.set(path, css);
    return `<link rel="stylesheet" href="${base}${path}">`;
  });
  return head + html.slice(headEnd);
}
