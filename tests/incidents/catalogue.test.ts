import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { scenarioOf } from '../../labs/host/incident/incident-lab.ts';
import { listIncidents } from '../../labs/host/incident/summaries.ts';
import type { Shortcut } from '../../labs/incidents/incident.ts';
import { allIncidents, findIncident } from '../../labs/incidents/index.ts';
import { standardShortcuts, standardShortcutsFor } from '../../labs/incidents/standard-checks.ts';
import { readReleased } from '../../scripts/release/released/files.ts';
import { parts } from '../../src/curriculum/parts.ts';
import { beginnerCommands, chooseCommands } from '../../src/incidents/useful-commands.ts';
import { codeFor } from './attempt.ts';

const incidents = allIncidents().filter(({ id }) => !id.startsWith('team/'));
const causes = incidents.flatMap((incident) => incident.causes);

const linesOf = (file: string): string[] =>
  readFileSync(new URL(file, import.meta.url), 'utf8')
    .split('\n')
    .filter((line) => line !== '' && !line.startsWith('#'));

test('every file of the catalogue loads, with at least 24 incidents and 55 causes', () => {
  const files = readdirSync('labs/incidents/catalogue').filter((file) => file.endsWith('.ts'));
  expect(incidents.map(({ id }) => `${id}.ts`)).toEqual(files);
  expect(incidents.length).toBeGreaterThanOrEqual(24);
  expect(causes.length).toBeGreaterThanOrEqual(55);
});

test('at least five incidents use HA clusters, covering stacked and external etcd', () => {
  const available = listIncidents().filter(({ controlPlaneNodes }) => controlPlaneNodes >= 3);
  expect(available.length).toBeGreaterThanOrEqual(5);
  expect(new Set(available.map(({ etcdHosts }) => etcdHosts))).toEqual(new Set([0, 3]));
});

test('every incident assumes up to four in-depth chapters with labs, in course order', () => {
  const chapters = parts
    .flatMap(({ area, pages }) => (area === 'learn' ? pages : []))
    .filter((slug) => existsSync(`labs/lessons/${slug}`));
  for (const { assumes, causeCount, id } of listIncidents()) {
    if (id.startsWith('team/')) continue;
    expect(assumes, id).toEqual(chapters.filter((slug) => assumes.includes(slug)));
    // A shorter list would point to an incident's only cause.
    expect(assumes.length, id).toBeGreaterThanOrEqual(causeCount === 1 ? 3 : 1);
    expect(assumes.length, id).toBeLessThanOrEqual(4);
  }
});

test('an incident suggests eight to ten commands from the chapters that it assumes', () => {
  const lists = new Map(listIncidents().map((one) => [one.id, chooseCommands(one)]));
  for (const [id, { length }] of lists) expect([8, 9, 10], id).toContain(length);
  expect(lists.get('ci-throttled')!.join()).toContain('flowcontrol');
  expect(lists.get('ci-throttled')!.join()).not.toContain('kubelet');
  expect(lists.get('node-not-ready')).toBe(beginnerCommands);
  expect(chooseCommands({ id: 'team/outage', assumes: ['team/ours'] })).toBe(beginnerCommands);
});

test('published causes keep their positions and hosts', () => {
  const current = incidents.flatMap((incident) =>
    incident.causes.map(({ id, hosts = [] }, at) => [incident.id, at + 1, id, ...hosts].join(' ')),
  );
  expect(current).toEqual(linesOf('published.txt'));
});

test('every new attempt at ci-throttled has all the suspects, and an old code only its own', () => {
  const incident = findIncident('ci-throttled')!;
  const suspects = ['pod-reporter', 'cost-exporter', 'log-router', 'pipeline-'];
  const suspectsIn = (code: string): string[] => {
    const scenario = scenarioOf(incident, code);
    const { expectations, setup } = scenario.incident;
    const lines = JSON.stringify([setup, expectations, scenario.cause.inject]);
    return suspects.filter((name) => lines.includes(name));
  };
  expect(suspectsIn('1abcde')).toEqual(['pod-reporter']);
  for (const at of incident.causes.keys()) {
    expect(suspectsIn(codeFor(incident, at))).toEqual(suspects);
  }
});

test('every cause has a wrong fix, a public source, and a chapter that exists', () => {
  const addresses = readReleased('addresses.txt');
  for (const incident of incidents) {
    for (const { id, wrongFixes, ...cause } of incident.causes) {
      expect(wrongFixes, id).not.toEqual([]);
      expect((cause.source ?? incident.source)?.url, id).toMatch(/^https:/);
      expect(addresses, id).toContain((cause.chapter ?? incident.chapter).url);
    }
  }
});

test('every shortcut is exercised by exactly one wrong fix', () => {
  const reasons = new Set<string>();
  const exercised: string[] = [];
  for (const incident of incidents) {
    for (const { id, shortcuts = [], wrongFixes } of incident.causes) {
      const own = [...shortcuts, ...(incident.shortcuts ?? [])];
      for (const { reason } of own) reasons.add(reason);
      for (const { says } of wrongFixes.filter(({ verdict }) => verdict === 'refused')) {
        const isNamed = ({ reason }: Shortcut) => says !== undefined && reason.includes(says);
        const named = [...own, ...standardShortcuts].filter(isNamed);
        expect(named, `${incident.id}/${id}: shortcuts that say '${says}'`).toHaveLength(1);
        exercised.push(named[0]!.reason);
      }
    }
  }
  for (const reason of reasons) {
    expect(
      exercised.filter((one) => one === reason),
      reason,
    ).toHaveLength(1);
  }
});

test('only the course’s incidents refuse leftover credentials', () => {
  const countFor = (id: string): number =>
    standardShortcutsFor(id).filter(({ reason }) =>
      /system:masters` credentials|private key|bootstrap token/.test(reason),
    ).length;
  expect([countFor('join-fails'), countFor('team/join-fails')]).toEqual([3, 0]);
});
