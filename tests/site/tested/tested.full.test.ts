import { readdirSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { findLesson } from '../../../labs/lessons/index.ts';
import { readLabFile } from '../../../labs/markdown/index.ts';
import { readRunbook } from '../../../src/runbooks/runbooks.ts';
import { listProcedures, type Listed } from '../../../src/tested/catalogue.ts';
import { findNotRun, findPassed, testsRunbook } from '../../../src/tested/claims.ts';
import {
  comparedLabs,
  findComparisons,
  fingerprintOfLab,
} from '../../../src/tested/compared-labs.ts';
import { fingerprintOf, procedureOf } from '../../../src/tested/procedure.ts';
import { pathOfRun, type RecordedRun } from '../../../src/tested/recorded-runs.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

const procedures = listProcedures();
const functions = readdirSync('content/reference/2-runbooks/functions');
const removal = procedures.find(({ name }) => name === 'remove-node')!;
const run: RecordedRun = {
  fingerprint: fingerprintOf(removal.read()),
  date: '2026-01-01',
  versions: { Kubernetes: '1.0.0' },
  substitutions: [],
  seconds: 1,
};

function edited(old: string, replacement: string): Listed[] {
  const text = removal.read().text.replace(old, replacement);
  expect(text).not.toBe(removal.read().text);
  const read = () => procedureOf(readLabFile(new TextEncoder().encode(text), 'Lab'), text);
  return [{ ...removal, read }];
}

test('a page cites its recorded run, even after its prose has changed', () => {
  const passed = findPassed(edited('is being retired', 'has\nto go'), () => run);
  expect(passed).toMatchObject([{ page: 'remove-node', versions: run.versions }]);
  expect(findPassed([removal], () => undefined)).toEqual([]);
});

test.each([
  ['a command', 'kubeadm reset --force', 'kubeadm reset'],
  ['a host', 'on=worker-2', 'on=worker-1'],
  ['a check', "'Running.*worker-1'", 'Running'],
  ['the setup', '--replicas=4', '--replicas=3'],
  ['the cluster', 'controlPlanes: 1', 'controlPlanes: 3'],
])('the claim disappears when %s changes', (_, old, replacement) => {
  expect(findPassed(edited(old, replacement), () => run)).toEqual([]);
});

test('a runbook cites only the runs that followed it, in its own topology', () => {
  const external = procedures.find(({ name }) => name === 'replace-etcd-member:external')!;
  expect(testsRunbook(removal, 'reference/kubeadm-runbooks')).toBe(true);
  expect(testsRunbook(removal, 'reference/kubeadm-runbooks/remove-worker')).toBe(true);
  expect(testsRunbook(removal, 'reference/kubeadm-runbooks/remove-dead-worker')).toBe(false);
  expect(testsRunbook(removal, 'reference/runbooks')).toBe(false);
  expect(testsRunbook(external, 'reference/runbooks/replace-member/external-systemd')).toBe(true);
  expect(testsRunbook(external, 'reference/runbooks/replace-member/stacked')).toBe(false);
});

test('a runbook lists the steps that no recorded run includes', () => {
  const [runbook, found] = [readRunbook('remove-worker'), findPassed([removal], () => run)];
  expect(findNotRun(runbook, found)).toEqual([]);
  const sections = runbook.sections.map((section) => ({
    ...section,
    text: section.text.replace('reset --force', 'reset'),
  }));
  expect(findNotRun({ ...runbook, sections }, found)).toEqual(['4. Reset the host']);
});

test('every starting state still applies, and every recorded run has its procedure', () => {
  for (const { name, read } of procedures) expect(read().stages, name).not.toEqual([]);
  const recorded = readdirSync('content/practice/real-cluster/runs').map(
    (file) => `content/practice/real-cluster/runs/${file}`,
  );
  const compared = Object.values(comparedLabs).flatMap((labs) =>
    labs.map((lab) => `compare:${lab}`),
  );
  const names = [...procedures.map(({ name }) => name), ...compared];
  expect(names.map(pathOfRun)).toEqual(expect.arrayContaining(recorded));
});

test('a chapter says that it was compared only while its commands and faults are the same', () => {
  const tags = '<Run command="sleep 20" />\n<Fault kind="power-off" machine="cp-1" />\n';
  const text = readPageSource('external') + tags;
  const recorded = { ...run, fingerprint: fingerprintOfLab('external', () => text)! };
  const count = (old: string, replacement: string): number => {
    expect(text).toContain(old);
    return findComparisons(
      'external',
      () => text.replace(old, replacement),
      () => recorded,
    ).length;
  };
  expect(count('## Quiz', '## Questions')).toBe(1);
  expect(count('command="sleep ', 'command="sleep 1')).toBe(0);
  expect(count('kind="power-off" machine="cp-', 'kind="power-off" machine="lb-')).toBe(0);
  expect(findComparisons('rollouts')).toEqual([]);
});

test('the same goes for the commands of a chapter’s checklists', () => {
  const [step] = findLesson('stacked')!.words.steps;
  const [before, { solution }] = [fingerprintOfLab('stacked'), step!];
  onTestFinished(() => void Object.assign(step!, { solution }));
  Object.assign(step!, { solution: [...solution, 'true'] });
  expect(fingerprintOfLab('stacked')).not.toBe(before);
});

// A scenario that joins two runbooks has to paste the set-up block of each.
test.each(procedures)('$name defines each function before a host calls it', ({ read }) => {
  const { stages, text } = read();
  // Some rehearsals load a function from a file instead.
  const pasted = functions.filter((file) => !text.includes(`title="${file}"`));
  const missing = new Set<string>();
  const defined = new Set<string>();
  for (const entry of stages.flatMap(({ actions }) => actions)) {
    if (!('text' in entry)) continue;
    const definition = /^(\w+)\(\) /m.exec(entry.text.replace(/^(#.*\n)+/, ''))?.[1];
    if (definition) defined.add(`${entry.host}: ${definition}`);
    else {
      for (const word of entry.text.match(/[\w-]+/g) ?? []) {
        const call = `${entry.host}: ${word}`;
        if (pasted.includes(`${word}.sh`) && !defined.has(call)) missing.add(call);
      }
    }
  }
  expect([...missing]).toEqual([]);
});
