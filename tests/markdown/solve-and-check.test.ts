import { expect, test } from 'vitest';
import { compileLab } from '../../labs/host/markdown/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep } from '../../labs/host/steps/play-step.ts';
import { readPageText } from '../../labs/markdown/page-text.ts';
import { outlineSections } from '../../src/document/markdown/outline-sections.ts';
import { LabSession } from '../../src/lab/session/lab-session.ts';
import { Relay } from '../../src/lab/session/relay.ts';
import { ServerHost } from '../host/server-host.ts';
import { fence, frontmatter, read } from './lab-files.ts';

const SECOND = 1_000_000;
const file = read(
  frontmatter('cluster: etcd-2'),
  '## Overview',
  'Only text.',
  '## Before you start',
  fence('sh on=etcd-1,etcd-2', 'echo ready'),
  '## Mark',
  fence('sh on=etcd-1', 'touch marked'),
  fence('sh check', '# There’s no mark.', 'ssh etcd-1 test -e marked'),
  '## Clean up',
  fence('sh', 'echo cleaned'),
);
const lesson = compileLab(file);
const [overview, before, , cleanUp] = outlineSections(readPageText(file).body, lesson.words);

test('solving a section without a check types its commands, and no others', async () => {
  const session = await openSession({ lesson });
  const listTyped = (): string[] => {
    session.runTo(session.nowUs + 10 * SECOND);
    return session.commands.map(({ line, machine }) => `${machine}: ${line}`);
  };
  const prepared = ['etcd-1: echo ready', 'etcd-2: echo ready'];
  expect(overview!.lines).toBeUndefined();
  session.markdown!.solveSection(before!.lines!);
  expect(listTyped()).toEqual(prepared);
  expect(session.checkSteps()[0]!.state).toBe('current');
  playStep(session, 'mark');
  session.markdown!.solveSection(cleanUp!.lines!);
  expect(listTyped()).toEqual([...prepared, 'etcd-1: touch marked', 'workstation: echo cleaned']);
});

test('the page shows each terminal that a solution types in', async () => {
  const { host } = new Relay(new ServerHost().host, file);
  const session = new LabSession(lesson.words, { host, isPersisted: false });
  const shown: string[] = [];
  session.open();
  session.shownTerminal.subscribe((terminal) => shown.push(terminal));
  session.actions.solveSection(before!.title, before!.lines!);
  await expect
    .poll(() => shown, { timeout: 20_000 })
    .toEqual(['workstation', 'etcd-1', 'etcd-2'])
    .finally(() => session.close());
}, 30_000);

test('a step says so while the host of its check is powered off', async () => {
  const session = await openSession({ lesson });
  const setPower = (kind: 'power-off' | 'power-on'): string | undefined => {
    session.input({ type: 'fault', fault: { kind, machine: 'workstation' } });
    session.runTo(session.nowUs + 30 * SECOND);
    return session.checkSteps()[0]!.why;
  };
  expect(setPower('power-off')).toContain('can’t be checked while workstation is powered off');
  expect(setPower('power-on')).toBe('There’s no mark.');
});

test('a step doesn’t name a host that the lab’s setup powered off', async () => {
  const puzzle = read(
    frontmatter('cluster: etcd-2', 'setup: lab power-off etcd-2'),
    fence('sh check on=etcd-2', '# Writes fail.', 'true'),
  );
  const session = await openSession({ lesson: compileLab(puzzle) });
  session.runTo(session.nowUs + 10 * SECOND);
  expect(session.checkSteps()[0]!.why).toBe('Writes fail.');
});
