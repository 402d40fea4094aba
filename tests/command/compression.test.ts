import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { brotliCompressSync, brotliDecompressSync, gunzipSync } from 'node:zlib';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { packedBase } from '../../command/address.mjs';
import { chooseEncoding } from '../../command/compression.mjs';
import { exportSite } from '../../command/export.mjs';
import { serveSite } from '../../command/serve.mjs';
import { openSite } from '../../command/site.mjs';

const folder = mkdtempSync(join(tmpdir(), 'quorate-compression-'));
afterAll(() => rmSync(folder, { recursive: true }));

const engine = Array.from({ length: 200 }, (_, index) => `step(${index * index});`).join('');
const loader = `fetch("${packedBase}a.json")`;
const packed = {
  'index.html': `<a href="${packedBase}raft/">`,
  'picture.png': 'pixels',
  '_astro/engine.js': engine,
  '_astro/engine.js.br': brotliCompressSync(engine),
  '_astro/loader.js': loader,
  '_astro/loader.js.br': brotliCompressSync(loader),
};
mkdirSync(`${folder}/packed/_astro`, { recursive: true });
for (const [path, text] of Object.entries(packed)) writeFileSync(`${folder}/packed/${path}`, text);
const open = (base: string) => openSite({}, { base }, `${folder}/packed/`);

test.each([
  ['gzip, deflate, br, zstd', 'br'],
  ['gzip', 'gzip'],
  ['br;q=0.5, GZIP ; q=0.8', 'gzip'],
  ['br;q=0, *', 'gzip'],
  ['*', 'br'],
  ['gzip;q=0.5, identity', undefined],
  ['gzip;q=0', undefined],
  ['br;q=high, deflate', undefined],
  [undefined, undefined],
])('Accept-Encoding %j gets %j', (header, name) => {
  expect(chooseEncoding(header)?.name).toBe(name);
});

test('an export has a copy of each script as exported, and the offline list has none', () => {
  exportSite(open('/k8s/'), `${folder}/out`);
  const read = (path: string): Buffer => readFileSync(`${folder}/out/${path}`);
  expect(read('_astro/engine.js.br')).toEqual(packed['_astro/engine.js.br']);
  expect(String(brotliDecompressSync(read('_astro/loader.js.br')))).toBe('fetch("/k8s/a.json")');
  expect(String(gunzipSync(read('_astro/loader.js.gz')))).toBe('fetch("/k8s/a.json")');
  expect(String(read('offline.json'))).toContain('_astro/loader.js');
  expect(String(read('offline.json'))).not.toMatch(/\.(?:br|gz)"/);
});

test('the server compresses text for a client that accepts it', async () => {
  const { address, close } = await serveSite(open('/'), 0);
  onTestFinished(close);
  const get = async (path: string, accepted: string, method = 'GET') => {
    const init = { method, headers: { 'Accept-Encoding': accepted } };
    const response = await fetch(address + path, init);
    return { ...Object.fromEntries(response.headers), body: await response.text() };
  };
  const headers = {
    'content-encoding': 'br',
    'content-length': String(packed['_astro/engine.js.br'].length),
    'content-type': 'text/javascript; charset=utf-8',
    vary: 'Accept-Encoding',
  };
  expect(await get('_astro/engine.js', 'gzip, br')).toMatchObject({ ...headers, body: engine });
  expect(await get('_astro/engine.js', 'br', 'HEAD')).toMatchObject({ ...headers, body: '' });
  for (const name of ['br', 'gzip']) {
    const script = { 'content-encoding': name, body: 'fetch("/a.json")' };
    expect(await get('_astro/loader.js', name)).toMatchObject(script);
    expect(await get('', name)).toMatchObject({ ...script, body: '<a href="/raft/">' });
  }
  const plain = await get('_astro/engine.js', 'identity');
  expect(plain).toMatchObject({ vary: 'Accept-Encoding', body: engine });
  expect(plain).not.toHaveProperty('content-encoding');
  expect(await get('picture.png', 'br')).not.toHaveProperty('content-encoding');
});
