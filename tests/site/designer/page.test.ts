import { readFileSync } from 'node:fs';
import { afterEach, expect, test, vi } from 'vitest';
import { DEFAULT_DESIGN } from '../../../labs/designer/design.ts';
import { failuresOf } from '../../../labs/designer/failures.ts';
import type { FailureResult } from '../../../labs/designer/results.ts';
import { tarArchive } from '../../../src/designer/export/tar-archive.ts';
import { readWorkloads, storeWorkloads } from '../../../src/designer/manifests/stored-workloads.ts';
import { columnsOf } from '../../../src/designer/results/verdicts.ts';
import { NO_DAMAGE } from '../../designer/fake-drill.ts';
import { Storage } from '../lab/timeline/storage.ts';

const sample = new URL('../../host/stored/designer-workloads-1.json', import.meta.url);
const [KEY, STORED] = Object.entries<string>(JSON.parse(readFileSync(sample, 'utf8')))[0]!;

function storageWith(text: string): Storage {
  const storage = new Storage();
  storage.setItem(KEY, text);
  vi.stubGlobal('localStorage', storage);
  return storage;
}

afterEach(() => void vi.unstubAllGlobals());

test('workloads in format designer-workloads 1 are read and written back unchanged', () => {
  const storage = storageWith(STORED);
  const workloads = readWorkloads()!;
  expect(workloads.names.map(({ name }) => name).toSorted()).toEqual(['checkout', 'web']);
  storeWorkloads(undefined);
  expect(storage.getItem(KEY)).toBeNull();
  expect(storeWorkloads(workloads)).toBe(true);
  expect(storage.getItem(KEY)).toBe(STORED);
});

test.each(['{', '[]', STORED.replace('"names":[', '"names":[null,')])(
  'damaged workloads are ignored (%#)',
  (text) => {
    storageWith(text);
    expect(readWorkloads()).toBeUndefined();
  },
);

test('earlier workloads don’t come back after a refused write', () => {
  const storage = storageWith(STORED);
  vi.spyOn(storage, 'setItem').mockImplementation(() => {
    throw new Error('The storage is full.');
  });
  expect(storeWorkloads(readWorkloads())).toBe(false);
  expect(readWorkloads()).toBeUndefined();
});

test('whatever wasn’t judged is counted next to what survived', () => {
  storageWith(STORED);
  const stored = readWorkloads()!;
  const workloads = { ...stored, unjudged: [{ what: 'Kafka default/bus', why: 'No operator.' }] };
  const design = DEFAULT_DESIGN;
  const ok = { verdict: 'ok', seconds: 0 } as const;
  const result: FailureResult = {
    failure: failuresOf(design)[0]!,
    reads: ok,
    writes: ok,
    why: '',
    damage: NO_DAMAGE,
    lost: [],
    workloads: [],
    blockedDrains: [],
    commands: [],
    baseline: {
      judged: [{ workload: stored.names[0]!, desired: 1, nodes: ['worker-1'] }],
      unjudged: [{ what: 'Deployment default/big', why: 'It never became ready.' }],
    },
  };
  const drill = { design, workloads, results: [result] };
  const verdicts = columnsOf(drill).at(-1)!.verdictsOf(result);
  expect(verdicts.map(({ text }) => text)).toEqual(['1 unaffected', '2 not judged']);
});

test('an archive has each file’s size in bytes, a checksum and whole blocks', async () => {
  const files = [
    { path: 'a/one.md', text: 'é' },
    { path: 'a/two.yaml', text: 'x'.repeat(512) },
  ];
  const bytes = Buffer.from(await tarArchive(files, new Date(0)).arrayBuffer());
  expect(bytes.length).toBe(6 * 512);
  expect(bytes.toString('latin1', 124, 135)).toBe('00000000002');
  expect(bytes.toString('latin1', 1_024, 1_035)).toBe('a/two.yaml\0');
  const header = Buffer.from(bytes.subarray(0, 512)).fill(' ', 148, 156);
  const sum = header.reduce((total, byte) => total + byte, 0);
  expect(Number.parseInt(bytes.toString('latin1', 148, 154), 8)).toBe(sum);
});
