/* Random sequences of what an impatient reader does in two tabs, on real labs. */
import * as fc from 'fast-check';
import { afterAll, expect, it, vi } from 'vitest';
import type { Outcome } from '../../../../../src/lab/session/queue/action.ts';
import { actionsOf, type Run } from '../../../../../src/lab/session/records/actions.ts';
import { Branches } from '../../../../../src/lab/session/records/branches.ts';
import { parseRecord } from '../../../../../src/lab/session/records/record-format.ts';
import { startOver } from '../../../../../src/lab/timeline/start-over.ts';
import { readProgress } from '../../../../../src/progress/passed-steps.ts';
import { readTicks } from '../../../../../src/progress/ticks.ts';
import { readStoredText } from '../../../../../src/storage/stored.ts';
import { sampled } from '../../../../sampling.ts';
import {
  closeBrowser,
  importSteps,
  LAB,
  settle,
  SOLUTIONS,
  STEPS,
  Tab,
  useNewBrowser,
} from './tab.ts';

class Reader {
  /** The one in front comes first. */
  readonly tabs = [new Tab()];
  readonly allTabs = [...this.tabs];
  readonly asked: { readonly line?: string; readonly outcomes: Outcome[] }[] = [];
  storedRuns: string[] = [];
  progress: readonly string[] = [];

  get tab(): Tab {
    return this.tabs[0]!;
  }

  openTab(): void {
    this.tabs.unshift(new Tab());
    this.allTabs.push(this.tab);
  }

  /** The comment makes each line unique. */
  run(command: string): Outcome[] {
    const line = `${command} # ${this.asked.length}.`;
    const outcomes = this.tab.ask(line);
    this.asked.push({ line, outcomes });
    return outcomes;
  }
}

const MOVES = {
  'run a command': (reader) => void reader.run('ls'),
  'queue behind a command that never ends': (reader) =>
    ['cat', 'ls'].forEach((one) => reader.run(one)),
  'pass steps': (reader) => SOLUTIONS.forEach((one) => reader.run(one)),
  'inject a fault': ({ asked, tab }) =>
    void asked.push({ outcomes: tab.ask({ kind: 'stop', machine: 'etcd-3', unit: 'etcd' }) }),
  'press Ctrl-C': ({ tab }) => tab.session.type('workstation', '\x03'),
  'clear the queue': ({ tab }) => tab.session.queue.clear(),
  undo: ({ tab }) => void tab.rewinder.undo(),
  'cancel a rewind': ({ tab }) => tab.rewinder.cancel(),
  'go to a previous run': ({ tab: { rewinder } }) => {
    const run = rewinder.branches.all.value.at(-1);
    if (run) void rewinder.take(run, 'it');
  },
  'start over': ({ tab }) => startOver(tab.session),
  'crash and restart': ({ tab }) => {
    tab.relay.handleReply({ type: 'crash', message: 'out of memory' });
    if (tab.session.failure.value) tab.session.open();
  },
  reload: (reader) => {
    reader.tabs.shift()!.close();
    reader.openTab();
  },
  'import progress': async ({ tabs }) => {
    const steps = STEPS.slice(-2);
    importSteps(steps);
    await settle(...tabs);
    for (const { ticks } of tabs)
      expect(ticks, 'imported ticks').toEqual(expect.arrayContaining(steps));
  },
  'work in the other tab, and come back': async (reader) => {
    if (reader.tabs.length === 1) reader.openTab();
    else reader.tabs.reverse();
    reader.run('ls');
    await settle(...reader.tabs);
    reader.tabs.reverse();
  },
  'switch tabs': ({ tabs }) => void tabs.push(tabs.shift()!),
  'undo a harmless command': async (reader) => {
    const { tab, tabs } = reader;
    await settle(...tabs);
    const { ticks } = tab;
    const outcomes = reader.run('ls');
    await settle(...tabs);
    if (outcomes.length === 0) return;
    await tab.undo();
    expect(tab.ticks, 'ticks after Undo').toEqual(expect.arrayContaining(ticks));
  },
} satisfies Record<string, (reader: Reader) => void | Promise<void>>;

function checkNothingVanished(reader: Reader): void {
  const current = parseRecord(LAB, readStoredText);
  expect(current).not.toBeTypeOf('string');
  const previous = new Branches(LAB).all.value;
  const format = ({ inputs }: Run): string =>
    actionsOf(inputs)
      .map(({ name }) => name)
      .join('; ');
  const runs = [...previous, ...(typeof current === 'object' ? [current] : [])].map(format);
  const lost = reader.storedRuns.filter((old) => !runs.some((run) => run.startsWith(old)));
  expect(lost, 'runs that vanished').toEqual([]);
  reader.storedRuns = runs;
  expect(readProgress(LAB), 'progress').toEqual(expect.arrayContaining([...reader.progress]));
  reader.progress = readProgress(LAB);
}

function checkTicksAgree({ tabs }: Reader): void {
  for (const { ticks } of tabs.filter(({ session }) => session.recordStore!.isCurrent)) {
    expect(readTicks(LAB).toSorted(), 'ticks of the closed lab').toEqual(ticks.toSorted());
  }
}

function checkEachEndedOnce({ allTabs, asked }: Reader): void {
  const sent = allTabs.flatMap(({ server }) => server.asked).filter((one) => one.type === 'type');
  for (const { line, outcomes } of asked) {
    expect(outcomes, `ends of ${line ?? 'a fault'}`).toHaveLength(1);
    if (line === undefined) continue;
    const hasStarted = outcomes.every((one) => one.status === 'done' || one.hasStarted);
    expect(
      sent.filter(({ text }) => text.includes(line)),
      `times that ${line} was typed`,
    ).toHaveLength(Number(hasStarted));
  }
}

const move = fc.tuple(
  fc.constantFrom(...(Object.keys(MOVES) as (keyof typeof MOVES)[])),
  fc.constantFrom('then wait', 'at once', 'then blink'),
);

afterAll(closeBrowser);

it('ends every action once, keeps every stored run, and agrees on the ticks', async () => {
  const moves = fc.array(move, { minLength: 1, maxLength: 16, size: 'max' });
  const property = fc.asyncProperty(fc.subarray(STEPS), moves, async (progress, sequence) => {
    await useNewBrowser();
    importSteps(progress);
    const reader = new Reader();
    for (const [name, pace] of sequence) {
      await MOVES[name](reader);
      checkNothingVanished(reader);
      if (pace === 'then blink') await vi.advanceTimersByTimeAsync(1);
      if (pace !== 'then wait') continue;
      await settle(...reader.tabs);
      checkNothingVanished(reader);
      checkTicksAgree(reader);
    }
    for (const tab of reader.tabs) tab.close();
    checkNothingVanished(reader);
    checkEachEndedOnce(reader);
  });
  await fc.assert(property, { numRuns: sampled(2_000, { ci: 25, deep: 280 }).length });
});
