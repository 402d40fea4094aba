import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { legacyHookDecode } from '#encoding';
import { checkSettings, readSettings } from '../../command/settings.mjs';

const read = (file: string) => readSettings(file, legacyHookDecode);
const folder = mkdtempSync(join(tmpdir(), 'quorate-settings-'));
afterAll(() => {
  rmSync(folder, { recursive: true });
});

function save(content: string | Buffer): string {
  const file = join(folder, 'settings.json');
  writeFileSync(file, content);
  return file;
}

test('valid settings are accepted', () => {
  const settings = {
    $schema: '../command/settings.schema.json',
    name: 'Cluster school',
    mark: 'mark.svg',
    colours: { light: { accent: '#7a1fa2' }, dark: { accent: '#d9a6ff', lead: '#6cb8ff' } },
    footer: 'Ask [the team](https://chat.example/k8s)',
    reports: { mail: 'platform@team.example' },
    edits: 'https://git.team.example/course/edit/main/',
    firstHost: 'worker',
  };
  expect(checkSettings(settings)).toEqual([]);
  expect(checkSettings({})).toEqual([]);
});

test.each([
  [{ nmae: 'x' }, /^unknown setting nmae\. Valid settings are name, mark/],
  [{ colours: { light: { acent: '#0a5f6c' } } }, /colours\.light\.acent\. .* are accent and lead/],
  [{ colours: { light: { accent: 'red' } } }, /^invalid colours\.light\.accent "red".*#0a5f6c/],
  [{ colours: { light: { accent: '#ffcc00' } } }, /contrast .* light theme.*darker/],
  [{ colours: { dark: { accent: '#003366' } } }, /contrast .* dark theme.*lighter/],
  [
    { reports: 'https://git.team.example/course' },
    /^reports must be a JSON object.*github, gitlab/,
  ],
  [{ reports: { github: 'https://a.example/b', mail: 'a@b.example' } }, /Keep only one/],
  [{ reports: {} }, /^reports is empty\. Set one of github, gitlab and mail/],
  [{ footer: 'Ask [us](chat.example)' }, /Write links as \[text\]\(https:/],
  [{ edits: 'https://git.team.example/course/edit/main' }, /trailing slash/],
  [{ firstHost: 'cloud' }, /worker or webcontainer/],
  [{ webContainer: false }, /"on" or "off"/],
  [{ webContainer: 'off', firstHost: 'webcontainer' }, /Remove one of them/],
  [['name'], /^the file must be a JSON object/],
])('%j is rejected with a hint on how to fix it', (settings, message) => {
  const findings = checkSettings(settings);
  expect(findings).toHaveLength(1);
  expect(findings[0]).toMatch(message);
});

test('a file with a BOM and CRLF is read in UTF-8 or UTF-16, but not in Latin-1', () => {
  const text = '{\r\n  "name": "Grüße"\r\n}\r\n';
  for (const encoding of ['utf8', 'utf16le'] as const) {
    expect(read(save(Buffer.from(`\uFEFF${text}`, encoding)))).toEqual({ name: 'Grüße' });
  }
  expect(() => read(save(Buffer.from(text, 'latin1')))).toThrow(/not valid UTF-8/);
  expect(() => read(save(Buffer.from('{}', 'utf16le')))).toThrow(/not valid UTF-8/);
});

test.each([
  ['{ “name”: “x” }', /straight double quotes/],
  ['{ "name": ‘x’ }', /straight double quotes/],
  ['{ "name": "x”\n}', /line 1: use straight double quotes/],
  ['\uFEFF{\r\n  "footer": "Note: ‘x’ // y",\r\n}\r\n', /line 2: remove the trailing comma/],
  ['{\n  "name": "x"\n  "footer": "y"\n}', /line 2: add a comma/],
  ['{\n\u00a0"name": "x" }', /line 2: remove the non-breaking/],
  ['{\n  name: "x"\n}', /^[^\n]*invalid JSON: [^\n]*$/],
  ['\uFEFF\r\n', /the file is empty/],
  ['{ "mark": "gone.svg" }', /the mark file gone\.svg doesn't exist/],
  ['{\n  // ours\n  "name": "x"\n}', /line 2: JSON doesn't allow comments/],
])('the file %j is rejected with a specific message', (text, message) => {
  expect(() => read(save(text))).toThrow(message);
});
