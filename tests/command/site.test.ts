import { spawnSync } from 'node:child_process';
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { packedBase, packedSite, parseBase, parseOrigin } from '../../command/address.mjs';
import { exportSite } from '../../command/export.mjs';
import { closePart, openPart, packedName } from '../../command/own-parts.mjs';
import { formatUrl, serveSite } from '../../command/serve.mjs';
import { openSite } from '../../command/site.mjs';

const folder = `${mkdtempSync(join(tmpdir(), 'quorate-command-'))}/`;
afterAll(() => rmSync(folder, { recursive: true }));

const page = { title: 'Quorum: “why”', address: '/quorum/', file: 'content/quorum.mdx' };
const whole = `${packedSite}${packedBase}quorum/`;
const packed: Record<string, string | Buffer> = {
  'quorum/index.html':
    `<title>${packedName}</title><link rel="canonical" href="${whole}"/>` +
    `<meta property="og:url" content="${whole}"/><link rel="sitemap" href="${packedBase}s.xml"/>` +
    `${openPart('mark', page)}<svg></svg>${closePart}<a href="${packedBase}raft/">é</a>` +
    `<p>${openPart('links', page)}${closePart}</p>`,
  'index.html': 'home',
  '404.html': 'nowhere',
  'preview.html': `<meta property="og:image" content="${packedSite}${packedBase}a.png">`,
  'a.js': `fetch(\`${packedBase}b.js\`)`,
  'sitemap-0.xml': `<loc>${whole}</loc>`,
  'picture.png': Buffer.from(Array.from({ length: 256 }, (_, byte) => byte)),
  _headers: `${packedBase}*\n  X-All: yes\n\n${packedBase}a*\n  X-Some: a: b\n`,
};
mkdirSync(`${folder}packed/quorum`, { recursive: true });
for (const [path, text] of Object.entries(packed)) writeFileSync(`${folder}packed/${path}`, text);

type Open = Parameters<typeof openSite>;
const open = (settings: Open[0], place: Open[1]) => openSite(settings, place, `${folder}packed/`);

test('an export fills in the origin and base path', () => {
  exportSite(open({}, { base: '/k8s/', site: 'https://learn.example' }), `${folder}whole`);
  const read = (path: string): string => readFileSync(`${folder}whole/${path}`, 'utf8');
  expect(read('quorum/index.html')).toBe(
    '<title>Quorate</title><link rel="canonical" href="https://learn.example/k8s/quorum/"/>' +
      '<meta property="og:url" content="https://learn.example/k8s/quorum/"/>' +
      '<link rel="sitemap" href="/k8s/s.xml"/><svg></svg><a href="/k8s/raft/">é</a><p></p>',
  );
  expect(read('preview.html')).toContain('content="https://learn.example/k8s/a.png"');
  expect(read('a.js')).toBe('fetch(`/k8s/b.js`)');
  expect(read('sitemap-0.xml')).toBe('<loc>https://learn.example/k8s/quorum/</loc>');
  expect(read('_headers')).toMatch(/^\/k8s\/\*\n[^]*\n\/k8s\/a\*\n/);
  expect(readFileSync(`${folder}whole/picture.png`)).toEqual(packed['picture.png']);
});

test('without an origin, the sitemap and canonical URLs are left out', () => {
  const files = open({}, { base: '/' });
  expect(files.has('sitemap-0.xml')).toBe(false);
  expect(files.get('preview.html')?.().toString()).toContain('content="/a.png"');
  const html = files.get('quorum/index.html')?.().toString();
  expect(html).toBe('<title>Quorate</title><svg></svg><a href="/raft/">é</a><p></p>');
});

test('a team’s name, logo, and report and edit links appear in the site', () => {
  const settings = {
    name: 'Us & <them>',
    mark: '<svg id="ours"/>',
    reports: { gitlab: 'https://git.example/us/course.git' },
    edits: 'https://git.example/us/course/-/edit/main/',
  };
  const files = open(settings, { base: '/k8s/' });
  const html = files.get('quorum/index.html')?.().toString();
  expect(html).toContain('<title>Us &amp; &lt;them&gt;</title>');
  expect(html).toContain('<img class="own-mark" src="/k8s/favicon.svg" alt="">');
  expect(html).toContain('/-/edit/main/content/quorum.mdx">Edit this page</a>');
  const [, report = ''] = /<a href="([^"]*)">Report an error/.exec(html ?? '') ?? [];
  const { pathname, searchParams } = new URL(report.replaceAll('&amp;', '&'));
  expect(pathname).toBe('/us/course/-/issues/new');
  expect(searchParams.get('issue[title]')).toBe('Error on “Quorum: “why””');
  expect(searchParams.get('issue[description]')).toBe('Page: /k8s/quorum/\n\n');
  expect(files.get('favicon.svg')?.().toString()).toBe(settings.mark);
});

test('a logo that uses currentColor gets the text colour in both themes', () => {
  const mark =
    '<?xml version="1.0"?><svg id="a>b"\n fill="currentColor"><path d="M0 0h9v9"/></svg>';
  const files = open({ mark }, { base: '/k8s/' });
  const read = (path: string): string => files.get(path)?.().toString() ?? '';
  const shown = [...read('quorum/index.html').matchAll(/class="own-mark on-(\w+)" src="([^"]*)"/g)];
  expect(shown.map(([, ...found]) => found)).toEqual([
    ['light', '/k8s/mark-light.svg'],
    ['dark', '/k8s/mark-dark.svg'],
  ]);
  const tokens = readFileSync(new URL('../../src/styles/tokens.css', import.meta.url), 'utf8');
  const [dark = '', light = ''] = [...tokens.matchAll(/--q-ink: (\S+);/g)].map(([, ink]) => ink);
  for (const [theme, ink] of Object.entries({ light, dark })) {
    expect(read(`mark-${theme}.svg`)).toContain(
      `<svg color="${ink}" id="a>b"\n fill="currentColor">`,
    );
  }
  const inTheDark = `@media (prefers-color-scheme: dark) { :root { color: ${dark} } }`;
  expect(read('favicon.svg')).toContain(`"currentColor"><style>${inTheDark}</style>`);

  const own = mark.replace('id=', 'color="#7a1fa2" id=');
  expect(open({ mark: own }, { base: '/' }).get('favicon.svg')?.().toString()).toBe(own);
});

test('an export refuses a directory that contains other files', () => {
  mkdirSync(`${folder}theirs`);
  writeFileSync(`${folder}theirs/index.html`, 'theirs');
  expect(() => exportSite(open({}, { base: '/' }), `${folder}theirs`)).toThrow(/is not empty/);
  expect(readFileSync(`${folder}theirs/index.html`, 'utf8')).toBe('theirs');
});

test('an export to an unwritable path fails immediately, with advice', () => {
  chmodSync(folder, 0o755);
  mkdirSync(`${folder}closed`, { mode: 0o555 });
  mkdirSync(`${folder}deleted`);
  const inTheWay = 'part of that path is a file. Choose another directory.';
  const denied = 'permission denied. Choose a directory you can write to.';
  // Windows ignores a folder's mode and can't delete a process's working directory.
  const isPosix = process.platform !== 'win32';
  const expected = {
    [`${folder}packed/a.js`]: inTheWay,
    ...(isPosix && {
      [`${folder}packed/a.js/site`]: inTheWay,
      [`${folder}closed`]: denied,
      [`${folder}closed/site`]: denied,
      [folder + 'n'.repeat(300)]: expect.stringMatching(
        /^ENAMETOOLONG: .* Choose another directory\.$/,
      ),
      './site': "the directory can't be created. Choose another location.",
    }),
  };
  // A child process, so that it can drop root privileges and be killed if it hangs.
  const script = `
    import { rmdirSync } from 'node:fs';
    import { exportSite } from '${new URL('../../command/export.mjs', import.meta.url).href}';
    process.chdir('deleted');
    if (${isPosix}) rmdirSync('../deleted');
    if (process.getuid?.() === 0) process.seteuid(65534);
    for (const place of ${JSON.stringify(Object.keys(expected))}) {
      try {
        exportSite(new Map([['index.html', () => Buffer.from('home')]]), place);
      } catch (error) {
        console.log(error.message);
      }
    }`;
  const args = ['--input-type=module', '--eval', script];
  const child = spawnSync(process.execPath, args, { cwd: folder, timeout: 10_000 });
  const lines = child.stdout.toString().replaceAll(folder, '').trimEnd().split('\n');
  const advice = lines.map((line) => line.replace(/^Can't export to \S+: /, ''));
  expect(advice).toEqual(Object.values(expected));
});

test('the server applies _headers, and fails if its port is in use', async () => {
  const files = open({}, { base: '/' });
  const { address, close } = await serveSite(files, 0);
  try {
    const script = await fetch(`${address}a.js`);
    expect(Object.fromEntries(script.headers)).toMatchObject({ 'x-all': 'yes', 'x-some': 'a: b' });
    expect(script.headers.has('referrer-policy')).toBe(false);
    const moved = await fetch(`${address}quorum`);
    expect([moved.status, moved.url]).toEqual([200, `${address}quorum/`]);
    expect(moved.headers.has('x-some')).toBe(false);
    const lost = await fetch(`${address}%2e%2e/whole/a.js`);
    expect([lost.status, await lost.text()]).toEqual([404, 'nowhere']);
    await expect(serveSite(files, Number(new URL(address).port))).rejects.toThrow(/in use/);
  } finally {
    close();
  }
});

test('the printed URL is one that a browser can open', () => {
  const urls = ['0.0.0.0', '::', '::1'].map((address) => formatUrl({ address, port: 80 }));
  expect(urls).toEqual(['http://127.0.0.1:80/', 'http://[::1]:80/', 'http://[::1]:80/']);
});

test('characters that nginx would interpret are rejected in the origin and base path', () => {
  for (const sign of ';{}$"\'`*~,()! \\#') {
    expect(parseOrigin(`https://learn.example${sign}x`), sign).toBeUndefined();
    if (sign !== '~') expect(parseBase(`/k8s${sign}x/`), sign).toBeUndefined();
  }
  expect(parseOrigin('https://learn.example%3Bx')).toBeUndefined();
  expect(['/k8s\n', '/_astro/k8s/'].map(parseBase)).toEqual([undefined, undefined]);
  const valid = ['http://127.0.0.1:8080', 'http://[::1]', 'https://my_team.gitlab.example'];
  expect(valid.map(parseOrigin)).toEqual(valid);
  expect(parseOrigin('https://bücher.example')).toBe('https://xn--bcher-kva.example');
});

test('base paths and origins are normalized, and invalid ones are rejected', () => {
  expect(['/', '/k8s', '/learn/k8s/'].map(parseBase)).toEqual(['/', '/k8s/', '/learn/k8s/']);
  expect(['k8s', '//k8s/', '/a b/', '/../', 'https://a.example/'].map(parseBase)).toEqual(
    Array.from({ length: 5 }),
  );
  expect(parseOrigin('https://learn.example/')).toBe('https://learn.example');
  const none = ['learn.example', 'https://learn.example/k8s', 'ftp://learn.example'];
  expect(none.map(parseOrigin)).toEqual(Array.from({ length: 3 }));
});
