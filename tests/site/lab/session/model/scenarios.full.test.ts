/* Particular races and losses, which the random sequences beside this file reach only by chance. */
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { loadFailures } from '../../../../../src/lab/session/lab-failure.ts';
import { actionsOf } from '../../../../../src/lab/session/records/actions.ts';
import { Branches } from '../../../../../src/lab/session/records/branches.ts';
import { startOver } from '../../../../../src/lab/timeline/start-over.ts';
import { moveLab } from '../../../../../src/lab/webcontainer/move.ts';
import { ServerHost } from '../../../../host/server-host.ts';
import { readProgress } from '../../../../../src/progress/passed-steps.ts';
import { readTicks } from '../../../../../src/progress/ticks.ts';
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

beforeEach(useNewBrowser);
afterEach(closeBrowser);

const listPreviousRuns = (): unknown[] =>
  new Branches(LAB).all.value.map(({ inputs }) => actionsOf(inputs).at(-1)?.line);

it('keeps the work of both tabs, whichever starts over or closes', async () => {
  const [one, two] = [new Tab(), new Tab()];
  await one.run('echo one');
  startOver(two.session);
  expect(listPreviousRuns()).toEqual(['echo one']);
  await one.run('echo late');
  one.close();
  expect(listPreviousRuns()).toEqual(['echo late']);
});

it('takes back only the ticks that an Undo or Start over is about', async () => {
  importSteps([STEPS[0]!]);
  const tab = new Tab();
  const expectTicks = (steps: string[]): void =>
    expect([tab.ticks, readTicks(LAB)]).toEqual([steps, steps]);
  await tab.run(SOLUTIONS[1]!, 'ls');
  await tab.undo();
  expectTicks(STEPS.slice(0, 2));
  await tab.undo();
  expectTicks(STEPS.slice(0, 1));
  startOver(tab.session);
  await settle(tab);
  expectTicks([]);
  expect(readProgress(LAB)).toEqual(STEPS.slice(0, 2));
  importSteps(STEPS.slice(0, 3));
  await settle(tab);
  expectTicks(STEPS.slice(0, 3));
});

it('leaves the reader’s own ticks alone when they open a colleague’s lab', async () => {
  const own = new Tab();
  await own.run('ls');
  await new Tab({ link: 'shared' }).run(SOLUTIONS[0]!);
  await settle(own);
  expect([own.ticks, readTicks(LAB), readProgress(LAB)]).toEqual([[], [], [STEPS[0]]]);
});

it('names a step by its title in the terminal and for Undo, and records its id', async () => {
  const tab = new Tab();
  const { id, title } = tab.session.words.steps[1]!;
  tab.session.solve(id, true);
  await settle(tab);
  const shown = tab.session.feed('workstation').history.join('');
  expect(shown).toContain(`# Setting up the step “${title}”`);
  expect(shown).toContain(`# Ready for the step “${title}”`);
  expect(shown).not.toContain(`'${id}'`);
  expect(tab.rewinder.undoable.value).toContain(`“${title}”`);
  expect(tab.rewinder.actions.value[0]!.line).toBe(`# Setting up the step '${id}'`);
});

it('applies Pause during a rewind, and names what the rewind or a reload drops', async () => {
  const tab = new Tab();
  await tab.run('ls', 'cat', 'echo waiting');
  void tab.rewinder.undo();
  tab.session.togglePause();
  await settle(tab);
  const { nowUs } = tab.session.clock.value;
  await settle(tab);
  expect(tab.session.clock.value).toMatchObject({ nowUs, speed: 0 });
  expect(tab.session.queue.notice.value).toBe(
    'Not run, because the lab was rewound: `echo waiting`.',
  );
  await tab.run('cat', 'echo late');
  tab.close();
  expect(new Tab().session.queue.notice.value).toMatch(/page reloaded.*: `echo late`\.$/);
});

it('undoes the input that waits for a restore, rather than the saved command', async () => {
  await new Tab().run('echo saved');
  const tab = new Tab();
  tab.session.type('workstation', 'echo waiting\r');
  await tab.undo();
  expect(tab.rewinder.actions.value.map(({ line }) => line)).toEqual(['echo saved']);
  expect(tab.session.queue.notice.value).toContain('Undo: `echo waiting`');
});

it('says why a rewind couldn’t load, and runs the input from meanwhile', async () => {
  const tab = new Tab();
  await tab.run('ls');
  tab.server.tamper = (reply) =>
    reply.type === 'hello' ? { type: 'crash', message: '', cause: 'other-version' } : reply;
  void tab.rewinder.undo();
  const outcomes = tab.ask('date');
  await settle(tab);
  expect(tab.session.rewindFailure.value).toBe(loadFailures['other-version']);
  expect(outcomes).toMatchObject([{ status: 'done' }]);
});

it('hears the end of a command that began on another host', async () => {
  const tab = new Tab();
  tab.session.setFastForward(false);
  const outcomes = tab.ask('sleep 3; false');
  await settle(tab);
  void moveLab(tab.relay, new ServerHost().host);
  await settle(tab);
  expect([tab.server.running, outcomes]).toEqual([0, []]);
  await vi.advanceTimersByTimeAsync(3_000);
  expect(outcomes).toMatchObject([{ status: 'done', next: { status: 1 } }]);
});

it('types each command at a prompt, whatever the prompt looks like', async () => {
  const tab = new Tab();
  const { session } = tab;
  const exits = (status: number, host = 'workstation') => [{ next: { host, status } }];
  const [first, second] = [tab.ask('sleep 2; printf "no newline"; false'), tab.ask('date')];
  session.setFastForward(false);
  await settle(tab);
  expect([first, second, session.queue.waiting.value.length]).toEqual([[], [], 1]);
  await vi.advanceTimersByTimeAsync(2_000);
  expect([first, second]).toMatchObject([exits(1), exits(0)]);

  await tab.run('(sleep 0.1; echo background) &', "PS1='> '");
  session.type('workstation', 'for n in 1 2; do\r');
  const login = tab.ask('ssh etcd-1');
  await settle(tab);
  expect(session.queue.waiting.value, 'at a continuation prompt').toHaveLength(1);
  session.type('workstation', '\x03');
  const remote = tab.ask('cd /etc; (exit 3)');
  await settle(tab);
  expect([login, remote]).toMatchObject([exits(0, 'etcd-1'), exits(3, 'etcd-1')]);
  expect(session.shells.promptOf('workstation')?.directory).toBe('/etc');

  await tab.run('exit');
  session.type('workstation', '\r');
  session.type('workstation', 'cat\r');
  await tab.run('echo not for cat');
  expect(session.queue.waiting.value, 'behind lines that were typed ahead').toHaveLength(1);
});
