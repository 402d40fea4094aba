import { stripVTControlCharacters } from 'node:util';
import { expect } from 'vitest';
import { isTableRow } from '../../../../src/lab/terminal/table-row.ts';
import { RecordStore } from '../../../../src/lab/session/records/record-store.ts';
import {
  reproductionOf,
  type Problem,
} from '../../../../content/practice/troubleshooting/problem.ts';
import { LabHarness } from '../../../host/lab-harness.ts';

const PROMPT = 'root@workstation:~# ';

/** The record store that the playground creates for `?problem=ID`. */
export function storeFor(problem: Problem): RecordStore {
  const addressed = { problem: reproductionOf(problem) };
  return new RecordStore(`playground/${problem.topology}`, 'test', addressed);
}

/** Opens the lab that a store asks for. No real time passes on the harness's clock. */
export async function openLab(store: RecordStore): Promise<LabHarness> {
  const harness = new LabHarness();
  harness.onReply = () => store.handleReply(harness.replies.at(-1)!);
  await harness.open(store.open());
  harness.pass(100);
  return harness;
}

/** Checks that the terminal ends with the entry's message and a prompt. */
export function expectMessage(harness: LabHarness, { message }: Problem): void {
  const commands = stripVTControlCharacters(harness.output()).split(PROMPT);
  expect(commands.at(-1)).toBe('');
  // Drop the echoed command line, which could contain the message itself.
  const [, ...lines] = commands.at(-2)!.split('\n');
  // The terminal doesn't wrap table rows, so the end of a wide one is out of view.
  const output = lines.map((line) => (isTableRow(line) ? line.slice(0, 80) : line)).join('\n');
  const pieces = squeeze(message)
    .split('…')
    .map((piece) => piece.trim().replace(/[$()*+.?[\\\]^{|}]/g, '\\$&'));
  expect(squeeze(output)).toMatch(new RegExp(pieces.join('.*')));
}

function squeeze(text: string): string {
  return text.replace(/\s+/g, ' ');
}
