import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { RecordedInput } from '../../../../../labs/host/protocol/protocol.ts';
import {
  TEXT_MAX,
  URL_LENGTH_MAX,
  readLink,
  readMark,
  writeLink,
} from '../../../../../src/lab/session/records/lab-link.ts';
import type { LabRecord } from '../../../../../src/lab/session/records/record-format.ts';

const PAGE = 'https://learn.example/quorum/';

function typed(atUs: number, text: string): RecordedInput {
  return { atUs, input: { type: 'type', terminal: 'workstation', text }, isAtPrompt: true };
}

const inputs: RecordedInput[] = [
  { atUs: 1, input: { type: 'resize', terminal: 'workstation', columns: 120, rows: 24 } },
  typed(9_000_000, 'etcdctl put colour blau\r'),
  { atUs: 12_000_000, input: { type: 'fault', fault: { kind: 'power-off', machine: 'etcd-1' } } },
  { atUs: 14_000_000, input: { type: 'fault', fault: { kind: 'power-off', machine: 'etcd-2' } } },
];

const record: LabRecord = {
  head: {
    format: 6,
    build: 'one',
    seed: 'quorum-1',
    stamp: '',
    count: inputs.length,
    endUs: 20_000_000,
    passed: ['leader'],
  },
  inputs,
};

const packedOf = async (lab = record): Promise<string> =>
  readMark(await writeLink(PAGE, 'quorum', lab))!;

/** Compresses and encodes text the way `writeLink` does. */
async function pack(text: string): Promise<string> {
  const stream = new Blob([text]).stream().pipeThrough(new CompressionStream('deflate-raw'));
  return Buffer.from(await new Response(stream).arrayBuffer()).toString('base64url');
}

describe('a link to a lab', () => {
  it('is short, and decodes to the same record', async () => {
    const link = await writeLink(PAGE, 'quorum', record);
    expect(link).toMatch(/^https:\/\/learn\.example\/quorum\/#lab=[\w-]+$/);
    expect(link.length).toBeLessThan(URL_LENGTH_MAX / 16);
    expect(await readLink('quorum', readMark(link)!)).toEqual(record);
  });

  it('opens from a file with a byte order mark and CRLF line breaks', async () => {
    const link = await writeLink(PAGE, 'quorum', record);
    const wrapped = `\uFEFF${link.slice(0, 60)}\r\n${link.slice(60)}\r\n`;
    expect(await readLink('quorum', readMark(wrapped)!)).toEqual(record);
    expect(readMark('a shopping list')).toBeUndefined();
  });

  it('reports a wrong page, a newer format or damaged data', async () => {
    const packed = await packedOf();
    expect(await readLink('stacked', packed)).toMatch(/different page/);
    expect(await readLink('quorum', packed.slice(0, -9))).toMatch(/damaged/);
    const newer = { lesson: 'quorum', head: { ...record.head, format: 99 }, inputs };
    expect(await readLink('quorum', await pack(JSON.stringify(newer)))).toMatch(/newer version/);
    const wrong = [{ atUs: -1, input: { type: 'type' } }];
    const odd = JSON.stringify({ lesson: 'quorum', head: record.head, inputs: wrong });
    expect(await readLink('quorum', await pack(odd))).toMatch(/damaged/);
    const huge = await pack(JSON.stringify({ lesson: 'quorum', ...record }).padEnd(TEXT_MAX + 1));
    expect(await readLink('quorum', huge)).toMatch(/damaged/);
  });

  it('returns an error message for arbitrary input, and never throws', async () => {
    await fc.assert(
      fc.asyncProperty(fc.oneof(fc.string(), fc.base64String()), async (text) => {
        expect(typeof (await readLink('quorum', text))).toBe('string');
      }),
    );
  });
});
