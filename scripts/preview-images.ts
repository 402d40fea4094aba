// Redraws public/previews/ from a built site's figures: `node scripts/preview-images.ts [DIR]`.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { chromium } from 'playwright-core';
import { PREVIEW_SIZE, previewImages } from '../src/preview-images.ts';
import { chromiumArgs, findChromium, howToInstall } from './chromium.mjs';

const [site = 'dist'] = process.argv.slice(2);
const FONT =
  'node_modules/@fontsource-variable/bricolage-grotesque/files/' +
  'bricolage-grotesque-latin-wght-normal.woff2';

/** Astro's image library. A palette makes each file about a third of a screenshot's size. */
const sharp = createRequire(import.meta.resolve('astro'))('sharp') as (png: Buffer) => {
  png(options: { colours: number; dither: number }): { toBuffer(): Promise<Buffer> };
};

function formatCard(heading: string, svg: string): string {
  return `<style>
    @font-face {
      font-family: Site;
      font-weight: 200 800;
      src: url(data:font/woff2;base64,${readFileSync(FONT, 'base64')});
    }
    body { margin: 0; border-top: 10px solid #f2ab27; background: #fdfdfc; text-align: center }
    h1 { margin: 22px 0 6px; color: #12272c; font: 700 54px/64px Site }
    svg { width: auto; height: 512px; font-family: Site }
  </style><h1>${heading}</h1>${svg}`;
}

const executablePath = findChromium();
if (executablePath === undefined) throw new Error(howToInstall);
const browser = await chromium.launch({ executablePath, args: chromiumArgs });
try {
  const page = await browser.newPage({ viewport: PREVIEW_SIZE });
  mkdirSync('public/previews', { recursive: true });
  for (const [name, { figure, heading }] of Object.entries(previewImages)) {
    await page.setContent(
      formatCard(heading, readFileSync(`${site}/diagrams/${figure}.svg`, 'utf8')),
    );
    await page.evaluate('document.fonts.ready');
    const png = sharp(await page.screenshot()).png({ colours: 128, dither: 0 });
    writeFileSync(`public/previews/${name}.png`, await png.toBuffer());
  }
} finally {
  await browser.close();
}
