// The work on a built site that needs its files' final names, in the order that it's done.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { fileURLToPath } from 'node:url';
import type { AstroIntegration } from 'astro';
import { describeToNginx } from '../../../command/nginx.mjs';
import { listForOffline } from '../../../command/offline.mjs';
import { editHtml } from '../../../src/ui/edit-html.ts';
import { listFiles } from '../built-site.mjs';
import { readOwnSettings } from '../own-settings.mjs';
import { writeIndex } from '../search/search-index.ts';
import { readBase, readSite } from '../site-base.mjs';
import { extractDiagrams, keepMergedDiagrams } from './diagram-files.ts';
import { prepareEarlyWorker } from './early-worker.ts';
import { linkStyles } from './shared-styles.ts';

/** Must come after the integrations that add files, since it lists them. */
export function finishSite(): AstroIntegration {
  return {
    name: 'quorate:finish-site',
    hooks: {
      'astro:build:done': async ({ dir }) => {
        const [site, base] = [fileURLToPath(dir), readBase()];
        writeIndex(site);
        await editPages(site, base);
        keepMergedDiagrams(`${site}diagrams`);
        writeServerFiles(site, base);
      },
    },
  };
}

async function editPages(site: string, base: string): Promise<void> {
  const startWorkerEarly = await prepareEarlyWorker(site, base);
  const added = new Map<string, string | Buffer>();
  for (const path of listFiles(site).filter((file) => file.endsWith('.html'))) {
    const html = editHtml(readFileSync(site + path, 'utf8'), (page) => {
      startWorkerEarly(page);
      for (const file of extractDiagrams(page, path, base)) added.set(...file);
      for (const file of linkStyles(page, base)) added.set(...file);
    });
    writeFileSync(site + path, html);
  }
  for (const [path, content] of added) {
    mkdirSync(dirname(site + path), { recursive: true });
    writeFileSync(site + path, content);
  }
}

function writeServerFiles(site: string, base: string): void {
  writeFileSync(`${site}_headers`, readFileSync(`${site}_headers`, 'utf8').replace(/^\//gm, base));
  const files = new Map(listFiles(site).map((path) => [path, () => readFileSync(site + path)]));
  const place = { base, site: readSite() };
  writeFileSync(`${site}nginx.conf`, describeToNginx(files, place, readOwnSettings()));
  writeFileSync(`${site}.nojekyll`, '');
  writeFileSync(`${site}offline.json`, listForOffline(files));
}
