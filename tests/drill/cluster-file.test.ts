import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import type { Design } from '../../labs/designer/design.ts';
import { readDesign } from '../../labs/drill/command/cluster-option.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-cluster-'));
afterAll(() => rmSync(folder, { recursive: true }));

function read(text: string): Design {
  writeFileSync(join(folder, 'a.yaml'), text);
  return readDesign(join(folder, 'a.yaml'), () => undefined);
}

const cluster = { workers: 5, zones: 3 };
const design = read('cluster:\n  workers: 5\n  zones: 3\n');

test.for([
  ['JSON', JSON.stringify({ cluster })],
  ['JSON with tabs', JSON.stringify({ cluster }, undefined, '\t')],
  ['JSON in a code fence', `~~~json\n// Ours\n${JSON.stringify({ cluster })}\n~~~`],
  ['a JSON report', JSON.stringify({ findings: [], cluster: design })],
  ['an indented block with a quoted key', '  "cluster":\n    workers: 5\n    zones: 3\n'],
] as const)('the same cluster is read from %s', ([, text]) => {
  expect(read(text)).toEqual(design);
});

test.for([
  ['# Ours\ncluster:\n\tworkers: 5', 'a.yaml:3: Indent with spaces, not tabs.'],
  [JSON.stringify(cluster), 'a.yaml:1: Put the settings under a `cluster` key.'],
  ['{"cluster": {', 'a.yaml:1: This isn’t valid JSON'],
] as const)('mistake %# is explained', ([text, message]) => {
  expect(() => read(text)).toThrow(message);
});
