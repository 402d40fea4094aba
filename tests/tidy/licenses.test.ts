import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { build } from 'vite';
import { describe, expect, onTestFinished, test } from 'vitest';
import { BundledPackages } from '../../scripts/build/licenses/bundled-packages.ts';
import { formatNotices } from '../../scripts/build/licenses/notices.ts';
import { dist, readPages } from '../../scripts/build/built-site.mjs';
import { readBase } from '../../scripts/build/site-base.mjs';

const read = (path: string): string => readFileSync(path, 'utf8');

/** The text under a work's name. */
function sectionOf(notices: string, name: string): string | undefined {
  const parts = notices.split(/^={80}\n((?:[^\n=]+\n)+)={80}\n/m);
  const isNamed = (titles: string): boolean =>
    titles.split('\n').some((title) => title.split(/[ ,]/)[0] === name);
  const at = parts.findIndex((part, index) => index % 2 === 1 && isNamed(part));
  return at === -1 ? undefined : parts[at + 1];
}

const MIT = 'Permission is hereby granted';
const inEveryLab = { unbash: 'Lars Kappert', emscripten: MIT, nginx: 'Igor Sysoev' };
const inSite = {
  ...inEveryLab,
  // One or two from each way into the site: pages, workers, inlined markup, fonts and search.
  preact: 'Jason Miller',
  '@xterm/xterm': 'Microsoft Corporation',
  comlink: 'Google Inc.',
  vite: MIT,
  rolldown: MIT,
  '@jitl/quickjs-singlefile-browser-release-sync': 'Fabrice Bellard',
  'mdast-util-from-markdown': 'Titus Wormer',
  '@astrojs/starlight': MIT,
  '@expressive-code/core': MIT,
  '@fontsource-variable/jetbrains-mono': 'SIL OPEN FONT LICENSE',
  minisearch: 'Luca Ongaro',
  stemmer: 'Titus Wormer',
};
const inPrograms = { ...inEveryLab, ws: 'Einar Otto Stangvik', 'node-forge': 'Digital Bazaar' };
/** `npm run check` names the package that it made. The other test commands make none. */
const pack = process.env['QUORATE_PACK'];

describe.each([
  { name: 'site', folder: dist, works: inSite },
  ...(pack === undefined ? [] : [{ name: 'terminal programs', folder: pack, works: inPrograms }]),
])('the notices of the $name', ({ folder, works }) => {
  test('include Quorate’s license and that of each bundled work', () => {
    expect(existsSync(folder), 'Run `npm run build` first').toBe(true);
    const notices = read(`${folder}licenses.txt`);
    expect(notices).toContain(read('NOTICE'));
    expect(notices).toContain(read('LICENSE').trim());
    expect(notices).toContain('The Kubernetes Authors');
    for (const [name, text] of Object.entries(works)) {
      expect(sectionOf(notices, name), name).toContain(text);
    }
    for (const tool of ['typescript', 'postcss']) expect(sectionOf(notices, tool)).toBeUndefined();
  });
});

test('every footer links to the notices, which are saved for offline use too', () => {
  const pages = readPages().filter(({ html }) => html.includes('class="colophon'));
  expect(pages.map(({ address }) => address)).toEqual(expect.arrayContaining(['/', '/quorum/']));
  const without = pages.filter(({ links }) => !links.includes(`${readBase()}licenses.txt`));
  expect(without.map(({ address }) => address)).toEqual([]);
  expect(JSON.parse(read(`${dist}offline.json`)).paths).toContain('licenses.txt');
});

/** Bundles a script that imports a made-up package, and returns its notices. */
async function noticesWith(files: Record<string, string>, name = 'widget'): Promise<string> {
  const root = mkdtempSync(join(tmpdir(), 'quorate-licenses-'));
  onTestFinished(() => rmSync(root, { recursive: true }));
  const manifest = JSON.stringify({ name, version: '1.0.0', license: 'MIT' });
  const all = { 'package.json': manifest, 'index.js': 'console.log(1);', ...files };
  for (const [file, text] of Object.entries(all)) {
    const path = join(root, 'node_modules', name, file);
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, text);
  }
  const input = join(root, 'main.js');
  writeFileSync(input, `import '${name}';`);
  const bundled = new BundledPackages();
  const options = { write: false, rolldownOptions: { input } };
  await build({
    root,
    configFile: false,
    logLevel: 'silent',
    plugins: [bundled.plugin()],
    build: options,
  });
  return formatNotices(bundled);
}

test('a new package is listed, with its NOTICE', async () => {
  const notices = await noticesWith({ 'LICENCE.md': 'Use it freely.', NOTICE: 'By Ada.' });
  expect(sectionOf(notices, 'widget')).toContain('Use it freely.\n\nBy Ada.');
});

test.each<[Record<string, string>, string, string]>([
  [{ NOTICE: 'By Ada.' }, 'widget', "widget 1.0.0, but its license text wasn't found"],
  [
    {
      LICENSE: 'Use it freely.',
      'index.js': '// ../node_modules/gadget/index.js\nconsole.log(1);',
    },
    'widget',
    'save its text as scripts/build/licenses/texts/gadget.license',
  ],
  [{ LICENSE: 'Use it freely.' }, 're2js', 'but 1.0.0 is installed'],
])('an unknown license fails the build (%#)', async (files, name, message) => {
  await expect(noticesWith(files, name)).rejects.toThrow(message);
});
