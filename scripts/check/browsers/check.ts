// Compares the built site's styles and the scripts' source with build/supported-browsers.ts:
//
//     npx -c "node scripts/check/browsers/check.ts"
//
// This is our own because eslint-plugin-compat 7, eslint-plugin-es-x 9 and doiuse 6 together miss
// 16 of the 30 unsupported uses in tests/tidy/browser-support.test.ts, such as `URL.canParse`.
import { readFileSync } from 'node:fs';
import { parseHtml } from '../../../src/ui/edit-html.ts';
import { dist, listFiles, readPages } from '../../build/built-site.mjs';
import { readBrowserCode } from './browser-code.ts';
import { checkScripts } from './check-scripts.ts';
import { checkStyles } from './check-styles.ts';

const code = readBrowserCode();
const styles = new Set(
  listFiles(dist, '_astro/')
    .filter((file) => file.endsWith('.css'))
    .map((file) => readFileSync(dist + file, 'utf8')),
);
for (const { html } of readPages()) {
  for (const { rawText } of parseHtml(html).querySelectorAll('style')) styles.add(rawText);
}

const findings = new Set([...checkScripts(code), ...[...styles].flatMap(checkStyles)]);
for (const finding of findings) console.log(finding);
if (findings.size > 0) process.exitCode = 1;
else console.log(`The supported browsers run ${code.size} scripts and ${styles.size} stylesheets.`);
