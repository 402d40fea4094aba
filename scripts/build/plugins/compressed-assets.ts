// Writes Brotli and gzip copies of the built scripts and styles, and has `astro preview` use them.
// The scripts that /stacked/ waits for are 751 kB with gzip, 693 kB with fast Brotli and 625 kB
// with the best, so only those get the best.
import { createHash } from 'node:crypto';
import { subscribe } from 'node:diagnostics_channel';
import { existsSync } from 'node:fs';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { brotliCompress, gzip } from 'node:zlib';
import type { AstroIntegration } from 'astro';
import { chooseEncoding, FAST_BROTLI, hasCompressedCopies } from '../../../command/compression.mjs';
import { listFiles } from '../built-site.mjs';
import { firstAnswerScripts } from '../page-scripts.ts';

/** Top-quality Brotli takes three seconds per megabyte, so the last build's results are kept. */
const CACHE = 'node_modules/.cache/quorate/brotli/';

/** Must come after the integrations that change the built files. */
export function compressedAssets(): AstroIntegration {
  let isPreview = false;
  return {
    name: 'quorate:compression',
    hooks: {
      'astro:config:setup': ({ command }) => {
        isPreview = command === 'preview';
      },
      'astro:config:done': ({ config }) => {
        if (isPreview) previewCopies(fileURLToPath(config.outDir), config.base);
      },
      'astro:build:done': async ({ dir, logger }) => {
        // `npm start` serves the site only to its own machine, where this would save no time.
        if (process.argv.includes('--no-compress')) return;
        logger.info('Compressing scripts and styles.');
        await writeCopies(fileURLToPath(dir));
      },
    },
  };
}

/** zlib does the work in Node's thread pool. */
async function writeCopies(site: string): Promise<void> {
  // Every Kubernetes chapter waits for nearly the same scripts as this one.
  const urgent = firstAnswerScripts(site, 'stacked');
  // The package keeps only the copies that are slow to make. `quorate` makes the others.
  const files = process.env['QUORATE_PACKED'] === '1' ? [] : listFiles(site);
  const queue = files.filter(hasCompressedCopies).values();
  const work = async (): Promise<void> => {
    for (const file of queue) {
      const bytes = await readFile(site + file);
      await writeFile(`${site}${file}.gz`, await promisify(gzip)(bytes, { level: 9 }));
      if (urgent.includes(file)) continue;
      await writeFile(`${site}${file}.br`, await promisify(brotliCompress)(bytes, FAST_BROTLI));
    }
  };
  await Promise.all([writeBestBrotli(urgent.map((file) => site + file)), work(), work()]);
}

async function writeBestBrotli(files: readonly string[]): Promise<void> {
  await mkdir(CACHE, { recursive: true });
  const unused = new Set(await readdir(CACHE));
  const write = async (file: string, index: number): Promise<void> => {
    const bytes = await readFile(file);
    const key = createHash('sha256').update(bytes).digest('hex');
    unused.delete(key);
    const cached = await readFile(CACHE + key).catch(() => undefined);
    const copy = cached ?? (await promisify(brotliCompress)(bytes));
    await writeFile(`${file}.br`, copy);
    if (cached) return;
    // An interrupted build must not leave half a file under its key.
    const temporary = `${CACHE}../brotli-${process.pid}-${index}.tmp`;
    await writeFile(temporary, copy);
    await rename(temporary, CACHE + key);
  };
  await Promise.all(files.map(write));
  await Promise.all([...unused].map((key) => rm(CACHE + key, { force: true })));
}

/**
 * Astro's preview server takes no middleware, so this changes a request's URL before the server
 * sees it. The server derives Content-Type and Content-Encoding from a name like `app.js.br`.
 */
function previewCopies(site: string, base: string): void {
  subscribe('http.server.request.start', (message) => {
    const { request, response } = message as { request: IncomingMessage; response: ServerResponse };
    const file = request.url?.startsWith(base) ? request.url.slice(base.length) : '';
    if (!hasCompressedCopies(file)) return;
    response.setHeader('Vary', 'Accept-Encoding');
    const suffix = chooseEncoding(request.headers['accept-encoding'])?.suffix;
    if (suffix && existsSync(site + file + suffix)) request.url += suffix;
  });
}
