// Runs the real command in a small package of its own.
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { closePart, openPart, packedChapters, packedName } from '../../command/own-parts.mjs';
import schema from '../../command/settings.schema.json' with { type: 'json' };
import { openSite } from '../../command/site.mjs';

const page = { title: 'Home', address: '/', file: 'content/index.mdx' };
const parts = ['head', 'mark', 'footer', 'links'].map((part) => openPart(part, page) + closePart);
const decoder = 'node_modules/@exodus/bytes/encoding-lite.js';
const teamPage = { 'packed/site/team/us/index.html': `<nav>${packedChapters}</nav>` };

function makePackage(extra: Record<string, string> = {}): string {
  const folder = fs.mkdtempSync(join(tmpdir(), 'quorate-cli-'));
  onTestFinished(() => fs.rmSync(folder, { recursive: true }));
  fs.cpSync('command', join(folder, 'command'), { recursive: true });
  const files = {
    'packed/site/index.html': `${packedName} ${packedChapters} ${parts.join('')}`,
    'packed/site/llms.txt': `## ${packedChapters}`,
    'packed/reader.mjs': `export * from '${pathToFileURL(decoder)}';`,
    ...extra,
  };
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(folder, path)), { recursive: true });
    fs.writeFileSync(join(folder, path), text);
  }
  return folder;
}

function quorate(cwd: string, ...args: string[]): { status: number | null; stderr: string } {
  const options = { cwd, encoding: 'utf8', timeout: 20_000 } as const;
  const { status, stderr } = spawnSync(process.execPath, ['command/quorate.mjs', ...args], options);
  return { status, stderr };
}

const read = (folder: string, path: string): string => fs.readFileSync(join(folder, path), 'utf8');

test('quorate run hands its arguments to the packed runner', () => {
  const runner = { 'packed/run.mjs': 'console.error(process.argv.slice(2).join());' };
  const args = ['a.ts', '--kubeconfig', 'lab.conf'];
  expect(quorate(makePackage(runner), 'run', ...args)).toEqual({ status: 0, stderr: `${args}\n` });
  expect(quorate(makePackage(), 'run').stderr).toContain('npm run program -- FILE.ts');
});

test('in a clone, quorate test names the npm script that does the same', () => {
  expect(quorate(makePackage(), 'test', 'a.md').stderr).toContain('npm run test:lab -- FILE.md');
});

test('the command is executable, so that `npx .` leaves a clone unchanged', () => {
  expect(() => fs.accessSync('command/quorate.mjs', fs.constants.X_OK)).not.toThrow();
});

// Only Linux has more than one IPv4 loopback address by default.
const otherLoopback = process.platform === 'linux' ? '127.0.0.2' : '::1';

test.each([
  [[], '127.0.0.1'],
  [['--host', otherLoopback], otherLoopback],
])('quorate %j listens on %s', async (flags, host) => {
  const args = ['command/quorate.mjs', '--port', '0', ...flags];
  const child = spawn(process.execPath, args, { cwd: makePackage() });
  try {
    const [output] = await once(child.stdout, 'data');
    const url = new URL(/http:\S+/.exec(String(output))?.[0] ?? '');
    expect(url.hostname.replace(/[[\]]/g, '')).toBe(host);
    expect(await (await fetch(url)).text()).toContain('Quorate');
  } finally {
    child.kill();
    await once(child, 'close');
  }
});

test.each([
  [['--host', '127.0.0.1:8080'], 'Invalid --host'],
  [['export', 'out', '--site', 'https://learn.example;x'], 'Invalid --site'],
  [['export', 'out', '--base', '/k8s;x/'], 'Invalid --base'],
])('quorate %j is a usage error', (args, message) => {
  const folder = makePackage();
  expect(quorate(folder, ...args)).toEqual({ status: 2, stderr: expect.stringContaining(message) });
  expect(fs.existsSync(join(folder, 'out'))).toBe(false);
});

test('an export has .nojekyll and the chapters heading from --settings', () => {
  const folder = makePackage({ ...teamPage, 'ours.json': '{ "chapters": "R&D" }' });
  expect(quorate(folder, 'export', 'out', '--settings', 'ours.json').status).toBe(0);
  expect(read(folder, 'out/.nojekyll')).toBe('');
  expect(read(folder, 'out/team/us/index.html')).toBe('<nav>R&amp;D</nav>');
  expect(read(folder, 'out/llms.txt')).toBe('## R&D');
});

test('the packaged heading stays if --settings has none', () => {
  const packaged = { 'packed/settings.json': '{ "chapters": "Ops" }' };
  const folder = makePackage({ ...teamPage, ...packaged, 'ours.json': '{}' });
  quorate(folder, 'export', 'out', '--settings', 'ours.json');
  expect(read(folder, 'out/llms.txt')).toBe('## Ops');
});

test.each([
  ['{ "chapters": "Ops" }', /^ours\.json: chapters .* has none\. Remove .*`npm pack` there\.\n$/],
  ['{ "name": "x", }', /^ours\.json: invalid JSON on line 1: remove the trailing comma\.\n$/],
])('the settings %s are rejected with a one-line error', (text, message) => {
  const result = quorate(makePackage({ 'ours.json': text }), 'export', 'o', '--settings=ours.json');
  expect(result).toEqual({ status: 1, stderr: expect.stringMatching(message) });
});

test('every setting in the schema changes the exported site', () => {
  const examples = {
    name: 'Us',
    mark: '<svg />',
    chapters: 'Ops',
    colours: { light: { accent: '#7a1fa2' } },
    footer: 'Ours',
    reports: { mail: 'us@team.example' },
    edits: 'https://git.example/edit/',
    firstHost: 'webcontainer',
    webContainer: 'off',
    webContainerKey: 'key',
  };
  expect(['$schema', ...Object.keys(examples)]).toEqual(Object.keys(schema.properties));
  const site = join(makePackage(), 'packed/site/');
  const render = (settings: object): string =>
    String(openSite(settings, { base: '/' }, site).get('index.html')?.());
  for (const [key, value] of Object.entries(examples)) {
    expect(render({ [key]: value }), key).not.toBe(render({}));
  }
});
