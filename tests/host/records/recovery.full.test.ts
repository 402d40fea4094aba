// After a hang, the reader can always get their lab back, and only they decide what's left out.
import { afterEach, beforeEach, expect, it, vi } from 'vitest';
import { LabServer } from '../../../labs/host/server/lab-server.ts';
import { parts } from '../../../labs/host/parts.ts';
import type { LabHost } from '../../../labs/host/protocol/protocol.ts';
import { words } from '../../../labs/lessons/quorum/steps.ts';
import { branchesOf } from '../../../src/lab/session/records/branches.ts';
import { splitCodeSpans } from '../../../src/ui/code-span.ts';
import { LabSession } from '../../../src/lab/session/lab-session.ts';
import { previewActions } from '../../../src/lab/session/records/record-actions.ts';
import { Storage } from '../../site/lab/timeline/storage.ts';

beforeEach(() => {
  vi.stubGlobal('localStorage', new Storage());
  vi.useFakeTimers();
});
afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** A real lab with a `hang` command. Once that runs, the lab sends no more replies. */
const host: LabHost = (receive) => {
  let isSilent = false;
  function* hang() {
    isSilent = true;
    return 0;
  }
  const server = new LabServer(
    { now: () => Date.now(), later: (run, ms) => void setTimeout(run, ms) },
    (reply) => {
      if (!isSilent) queueMicrotask(() => receive(reply));
    },
    {
      ...parts,
      toolbox: async (name) => {
        const toolbox = await parts.toolbox(name);
        return { ...toolbox, programs: new Map([...toolbox.programs, ['/usr/bin/hang', hang]]) };
      },
    },
  );
  return { send: (request) => server.receive(request), close: () => server.close() };
};

async function pass(seconds: number): Promise<void> {
  for (let second = 0; second < seconds; second++) {
    await vi.dynamicImportSettled();
    await vi.advanceTimersByTimeAsync(1_000);
  }
}

async function load(columns: number, ...lines: string[]): Promise<LabSession> {
  const session = new LabSession(words, { host });
  session.open();
  session.resize('workstation', columns, 20);
  await pass(1);
  for (const line of lines) {
    for (const key of `${line}\r`) session.type('workstation', key);
    await pass(1);
  }
  return session;
}

const saved = ({ recordStore }: LabSession): string[] => previewActions(recordStore!.inputs.value);

function goBackBefore(session: LabSession, line: string): void {
  const actions = session.recordStore!.listPlayed();
  session.restartBefore(actions.find(({ name }) => splitCodeSpans(name)[1] === line)!);
}

it.each(['hang', 'sleep `echo 4`; hang'])(
  'a lab that hung on `%s` asks again after a reload, and can go back to before it',
  async (line) => {
    (await load(90, 'echo kept', line)).close();
    const session = await load(100);
    await pass(25);
    expect(session.failure.value).toMatchObject({ mayRecur: true });
    expect(saved(session)).toHaveLength(2);
    goBackBefore(session, line);
    await pass(25);
    expect([session.boot.value, session.failure.value]).toEqual(['ready', undefined]);
    expect(splitCodeSpans(session.recordStore!.note.value)[1]).toBe(line);
    expect(saved(session)).toEqual(['`echo kept` on workstation']);
    expect(previewActions(branchesOf(session.recordStore!).all.value[0]!.inputs)).toHaveLength(2);
    session.close();
    expect(saved(await load(110))).toEqual(['`echo kept` on workstation']);
  },
);

it('notices a hang without a key press, even in the first command', async () => {
  const session = await load(80, 'sleep 2; hang', 'echo typed ahead');
  await pass(20);
  expect(session.failure.value?.what).toContain('hasn’t responded');
  goBackBefore(session, 'sleep 2; hang');
  await pass(20);
  expect([session.failure.value, saved(session)]).toEqual([undefined, []]);
});

it('neither blames nor drops any command after a delayed hang', async () => {
  const lines = ['echo first', '(sleep 6; hang) &', 'echo innocent', 'echo also innocent'];
  const all = lines.map((line) => `\`${line}\` on workstation`);
  const session = await load(80, ...lines);
  for (let restarts = 0; restarts < 2; restarts++) {
    await pass(25);
    expect(session.failure.value?.what).toContain('hasn’t responded');
    session.open();
    expect([saved(session), session.recordStore!.note.value]).toEqual([all, '']);
  }
  await pass(25);
  goBackBefore(session, '(sleep 6; hang) &');
  await pass(25);
  expect([session.failure.value, saved(session)]).toEqual([undefined, all.slice(0, 1)]);
  expect(previewActions(branchesOf(session.recordStore!).all.value[0]!.inputs)).toEqual(all);
});

it('doesn’t mistake a paused lab for a hung one', async () => {
  const session = await load(80, 'echo kept');
  session.togglePause();
  await pass(60);
  expect([session.run.value, session.failure.value]).toEqual([1, undefined]);
});

it('previews what was typed ahead as whole commands', async () => {
  const session = await load(80, 'sleep 9999', 'echo ahx\x7fead', 'ls', 'ls');
  for (const key of '\x03rm') session.type('workstation', key);
  await pass(1);
  expect(saved(session)).toEqual([
    '`sleep 9999` on workstation',
    '`echo ahead` on workstation (typed while a program ran)',
    '`ls` on workstation (typed while a program ran) (2 times)',
    'Ctrl-C on workstation',
    '`rm` on workstation (not entered)',
  ]);
});
