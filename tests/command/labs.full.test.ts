// `--labs` edits built HTML, so these tests run it on the real site in dist/.
import * as fs from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { readLabFolder } from '../../command/lab-folder.mjs';
import { addLabs, publishLabs } from '../../command/lab-pages.mjs';
import { makeLink, parseSiteUrl } from '../../command/link.mjs';
import { listSitePages, openSite } from '../../command/site.mjs';
import * as reader from '../../labs/host/node/reader.ts';
import { decodeLabFileLink } from '../../labs/host/protocol/lab-file-link.ts';
import { dist, readPages } from '../../scripts/build/built-site.mjs';
import type { PublishedLab } from '../../src/document/markdown/published-lab.ts';
import { fence, frontmatter } from '../markdown/lab-files.ts';

const step = `## Fix it\n\n${fence('sh check', 'test -e done')}`;

/** Returns the folder. A path that starts with `../` is written next to it. */
function makeFolder(files: Record<string, string>): string {
  const root = fs.mkdtempSync(join(tmpdir(), 'quorate-labs-'));
  onTestFinished(() => fs.rmSync(root, { recursive: true }));
  for (const [path, text] of Object.entries(files)) {
    fs.mkdirSync(dirname(join(root, 'labs', path)), { recursive: true });
    fs.writeFileSync(join(root, 'labs', path), text);
  }
  return join(root, 'labs');
}

function publish(folder: string): ReturnType<typeof publishLabs> & { warnings: string[] } {
  const warnings: string[] = [];
  const warn = (message: string): void => void warnings.push(message.replaceAll(folder, 'DIR'));
  const site = { base: '/k8s/', pages: listSitePages(dist) };
  return { ...publishLabs(readLabFolder(folder, reader, warn), site, reader, warn), warnings };
}

test('labs are named after their paths, and files that aren’t labs are left out', () => {
  const labs = ['10 b.md', '2 A.markdown', 'DB/Cafe\u0301 #1.md', 'etcd/README.md'];
  const others = ['README.md', '.draft.md', '.git/a.md', 'node_modules/a/a.md', 'notes.txt'];
  const folder = makeFolder(Object.fromEntries([...labs, ...others].map((path) => [path, step])));
  expect(publish(folder).pages.map(({ href }) => href)).toEqual(
    ['2-a', '10-b', 'db/caf%C3%A9-1', 'etcd'].map((name) => `/k8s/labs/${name}/`),
  );
});

test.each([
  [{ 'a b.md': step, 'A-B.md': step }, /is also at \/labs\/a-b\/\. Rename/],
  [{ '+.md': step }, /\+\.md: This path can't become a URL/],
  [{ 'README.md': step }, /There are no Markdown labs here/],
  [{}, /There is no such directory/],
  [{ 'a.md': frontmatter('setpu: []'), 'b.md': '\0' }, /a\.md:2: .*setpu.*\n.*b\.md:1: /],
])('the folder %j is refused', (files, message) => {
  expect(() => publish(makeFolder(files))).toThrow(message);
});

test('only images that a lab shows are published, and only from inside the folder', () => {
  const shown = ['../img/a%20b.png', '/img/c.svg'];
  const refused = ['../../out.png', '../link.png', 'no.png', 'https://img.example/a.png', 'x.html'];
  const images = [...shown, ...refused].map((url) => `![](${url})\n`).join('');
  const folder = makeFolder({
    'db/a.md': `${images}\n[b](../B.md#fix-it) [c](../c) [gone](gone.md)\n\n${step}`,
    'B.md': step,
    'c/README.md': step,
    'db/x.html': '<script></script>',
    'img/a b.png': 'shown',
    'img/c.svg': '<svg/>',
    'img/unused.png': 'unused',
    '../out.png': 'private',
    '../out.md': step,
  });
  // An ordinary Windows account can't create symlinks.
  const hasLinks = process.platform !== 'win32';
  for (const type of hasLinks ? ['png', 'md'] : []) {
    fs.symlinkSync(`../out.${type}`, join(folder, `link.${type}`));
  }
  const { pages, images: files, warnings } = publish(folder);
  expect([...files.values()].map(String)).toEqual(['shown']);
  expect(pages.at(-1)?.published.urls).toEqual({
    '../img/a%20b.png': `/k8s/${[...files.keys()][0]}`,
    '/img/c.svg': `data:image/svg+xml;base64,${btoa('<svg/>')}`,
    '../B.md#fix-it': '/k8s/labs/b/#fix-it',
    '../c': '/k8s/labs/c/',
  });
  expect(warnings.map((line) => line.split(': warning: ')[0])).toEqual([
    ...(hasLinks ? [join('DIR', 'link.md')] : []),
    ...[3, 4, 5, 6, 7, 9].map((line) => `${join('DIR', 'db', 'a.md')}:${line}`),
  ]);
});

test('a lab gets a page, sidebar links, a progress row and a place in the offline copy', () => {
  const text = `${frontmatter(`title: '$& "a" < b'`)}\nAbout it.\n\n\`</script>\`\n\n${step}`;
  const labs = publish(makeFolder({ 'a.md': text, 'notes.md': 'No steps.' }));
  const files = openSite({ chapters: 'R&D' }, { base: '/k8s/' }, dist, labs);
  const read = (path: string): string => String(files.get(path)?.());
  const title = '$&amp; &quot;a&quot; &lt; b';
  const page = read('labs/a/index.html');
  expect(page).toContain(`<title>${title} | `);
  expect(page).toContain(`"og:title" content="${title}"`);
  expect(page).toContain(`>${title}</h1>`);
  expect(page).toMatch(/name="description" content="About it\./);
  expect(page).toMatch(/<details open[^>]*><summary[^>]*>(?:<span[^>]*>)+R&amp;D</);
  expect(page).toContain('href="/k8s/labs/a/" aria-current="page"');
  const json = /id="lab-file"[^>]*>(.*?)<\/script>/s.exec(page)![1]!;
  expect(JSON.parse(json) as PublishedLab).toMatchObject({ id: 'labs/a', name: 'a', text });

  const chapter = read('quorum/index.html');
  expect(chapter).toContain('data-chapter-lab="labs/a" data-steps="fix-it"');
  expect(chapter).toMatch(/<a href="\/k8s\/labs\/notes\/" class="[^"]*">/);
  const original = fs.readFileSync(`${dist}quorum/index.html`, 'utf8');
  const count = (html: string, tag: string): number => html.split(tag).length;
  expect(count(chapter, '<script')).toBe(count(original, '<script'));
  expect(count(chapter, '<details')).toBe(count(chapter, '</details>'));

  const rows = read('progress/index.html').match(/<th scope="row"><a href="\/k8s\/labs\/.*?<\/a>/g);
  expect(rows).toEqual([`<th scope="row"><a href="/k8s/labs/a/">${title}</a>`]);
  expect(read('offline.json')).toContain('"labs/a/"');
  expect(JSON.parse(read('search.json'))).toContainEqual(
    expect.objectContaining({ url: '/labs/a/', kind: 'Team', title: '$& "a" < b' }),
  );
});

test('labs join a team section that the package already has, and get their own URLs', () => {
  const built = (path: string): string => fs.readFileSync(dist + path, 'utf8');
  const canonical = '<link rel="canonical" href="https://learn.example/lab/k8s/lab/"/>';
  const texts = {
    'lab/index.html': canonical + built('lab/index.html'),
    'progress/index.html': built('progress/index.html'),
    'sitemap-0.xml': '<urlset></urlset>',
  };
  let files = new Map<string, () => Buffer>(
    Object.entries(texts).map(([path, text]) => [path, () => Buffer.from(text)]),
  );
  for (const name of ['a.md', 'b.md']) {
    files = addLabs(files, publish(makeFolder({ [name]: step })), 'https://learn.example');
  }
  const read = (path: string): string => String(files.get(path)?.());
  expect(
    read('progress/index.html').match(/_quorate_chapters_|(?<=href="\/k8s\/labs\/)\w/g),
  ).toEqual(['_quorate_chapters_', 'a', 'b', '_quorate_chapters_', 'a', 'b']);
  expect(read('labs/b/index.html')).toContain('href="https://learn.example/lab/k8s/labs/b/"');
  expect(read('sitemap-0.xml')).toContain('<loc>https://learn.example/k8s/labs/b/</loc>');
});

test('a link carries the file, unless it has a mistake or is too long', async () => {
  const noise = Buffer.from(crypto.getRandomValues(new Uint8Array(9_000))).toString('hex');
  const folder = makeFolder({ 'a.md': step, 'bad.md': frontmatter('setpu: []'), 'long.md': noise });
  const link = (name: string): Promise<string> =>
    makeLink(join(folder, name), parseSiteUrl('https://learn.example/k8s')!, reader);
  const [page, data] = (await link('a.md')).split('#md=');
  expect(page).toBe('https://learn.example/k8s/lab/');
  expect(await decodeLabFileLink(data!)).toMatchObject({ name: 'a', text: step });
  await expect(link('bad.md')).rejects.toThrow(/bad\.md:2: /);
  await expect(link('long.md')).rejects.toThrow(/over 8,000\.\nSplit .*--labs/);
  for (const url of ['learn.example', 'ftp://learn.example/', 'https://learn.example/?a']) {
    expect(parseSiteUrl(url), url).toBeUndefined();
  }
});

test('a path can link to every page of the site', () => {
  const built = readPages().filter(({ address }) => address.endsWith('/'));
  expect(listSitePages(dist)).toEqual(expect.arrayContaining(built.map(({ address }) => address)));
  const missing = listSitePages(dist).filter((path) => !fs.existsSync(`${dist}${path}index.html`));
  expect(missing).toEqual([]);
});

test('course links get the base path, and a path’s wrong link stops the export', () => {
  const path = fs.readFileSync('command/templates/path.md', 'utf8');
  const { pages, warnings } = publish(
    makeFolder({ 'a.md': `[Read](/start#summary) [gone](/gone/)\n\n${step}`, 'path.md': path }),
  );
  expect(pages.map(({ kind }) => kind)).toEqual(['lab', 'path']);
  expect(pages[0]!.published.urls).toEqual({ '/start#summary': '/k8s/start/#summary' });
  expect(pages[1]!.published.urls).toMatchObject({ '/start/': '/k8s/start/' });
  expect(warnings).toEqual([expect.stringContaining('"/gone/"')]);

  const wrong = '1. [a](/start/)\n2. [b](/schedular/)\n3. [c](drian.md)';
  expect(() => publish(makeFolder({ 'drain.md': step, 'path.md': wrong }))).toThrow(
    /path\.md:2: .*mean `\/scheduler\/`\?\n.*path\.md:3: .*mean `drain\.md`\?/,
  );
});

test('MDX is refused with the reason, unless it’s only Markdown by another name', () => {
  const page = "# A\n\nimport Path from '#course/Path.astro';\n\n<Path />";
  for (const files of [{ 'a.mdx': page }, { 'a.md': page }, { 'a.mdx': '# A\n\n<Path />' }]) {
    expect(() => publish(makeFolder(files))).toThrow(/a\.mdx?:3: This is MDX, .* need a build/);
  }
  const code = fence('js', "import fs from 'node:fs';");
  expect(publish(makeFolder({ 'a.mdx': `${code}\n\n${step}` })).pages).toHaveLength(1);
});

test('a path isn’t dropped silently, from a folder or from its link', async () => {
  const list = '1. [a](/start/)\n2. [b](drain.md)';
  const install = `${list}\n\n${fence('sh', 'true')}`;
  const folder = makeFolder({ 'README.md': list, 'a.md': install, 'b.md': list, 'drain.md': step });
  expect(publish(folder).warnings).toEqual([
    expect.stringMatching(/README\.md: warning: .*rename it/),
    expect.stringMatching(/a\.md:1: warning: This list isn't a path/),
  ]);
  const link = makeLink(join(folder, 'b.md'), 'https://learn.example/', reader, ['/start/']);
  await expect(link).rejects.toThrow(/b\.md:2: `drain\.md` leads somewhere only/);
});
