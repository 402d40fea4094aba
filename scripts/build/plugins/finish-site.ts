// The work on a built site that needs its files' final names, in the order that it's done.
import { once } from 'node:events';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Worker } from 'node:worker_threads';
import type { AstroIntegration } from 'astro';
import { describeToNginx } from '../../../command/nginx.mjs';
import { listForOffline } from '../../../command/offline.mjs';
import { editHtml } from '../../../src/ui/edit-html.ts';
import { listFiles } from '../built-site.mjs';
import { readOwnSettings } from '../own-settings.mjs';
import { readBase, readSite } from '../site-base.mjs';
import { assertElementsDefined } from './custom-elements.ts';
import { extractDiagrams, keepMergedDiagrams } from './diagram-files.ts';
import { prepareEarlyWorker } from './early-worker.ts';
import { linkStyles } from './shared-styles.ts';

const INDEXER = new URL('../search/search-index.ts', import.meta.url);

/** Must come after the integrations that add files, since it lists them. */
export function finishSite(): AstroIntegration {
  return {
    name: 'quorate:finish-site',
    hooks: {
      'astro:build:done': async ({ dir }) => {
        const [site, base] = [fileURLToPath(dir), readBase()];
        // Each takes about 1.5 seconds, so they share the wait. No page is written until both end.
        const indexer = new Worker(INDEXER, { argv: [site] });
        const [files] = await Promise.all([editPages(site, base), once(indexer, 'exit')]);
        for (const [path, content] of files) {
          mkdirSync(dirname(site + path), { recursive: true });
          writeFileSync(site + path, content);
        }
        keepMergedDiagrams(`${site}diagrams`);
        writeServerFiles(site, base);
      },
    },
  };
}

/** Returns the edited pages, and the files that they now link to. */
async function editPages(site: string, base: string): Promise<Map<string, string | Buffer>> {
  const startWorkerEarly = await prepareEarlyWorker(site, base);
  const files = new Map<string, string | Buffer>();
  for (const path of listFiles(site).filter((file) => file.endsWith('.html'))) {
    const html = editHtml(readFileSync(site + path, 'utf8'), (page) => {
      assertElementsDefined(site, path, page.root);
      startWorkerEarly(page);
      for (const file of extractDiagrams(page, path, base)) files.set(...file);
      for (const file of linkStyles(page, base)) files.set(...file);
    });
    files.set(path, html);
  }
  return files;
}

function writeServerFiles(site: string, base: string): void {
  writeFileSync(`${site}_headers`, readFileSync(`${site}_headers`, 'utf8').replace(/^\//gm, base));
  const files = new Map(listFiles(site).map((path) => [path, () => readFileSync(site + path)]));
  const place = { base, site: readSite() };
  writeFileSync(`${site}nginx.conf`, describeToNginx(files, place, readOwnSettings()));
  writeFileSync(`${site}.nojekyll`, '');
  writeFileSync(`${site}offline.json`, listForOffline(files));
}
