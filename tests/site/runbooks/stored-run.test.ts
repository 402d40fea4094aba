import { readFileSync } from 'node:fs';
import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest';
import { listMemberLists } from '../../../src/runbooks/page/member-lists.ts';
import { describePage } from '../../../src/runbooks/page/page-data.ts';
import { moveTicks } from '../../../src/runbooks/page/progress.ts';
import {
  EMPTY_RUN,
  enter,
  entriesAt,
  isTicked,
  setTick,
  type Run,
} from '../../../src/runbooks/page/run.ts';
import { readRun, resumeRun, writeRun } from '../../../src/runbooks/page/stored-run.ts';
import { readRunbook } from '../../../src/runbooks/runbooks.ts';

const replace = describePage(readRunbook('replace-member'));
const upgrade = describePage(readRunbook('upgrade'));
const WORKER = 'NODE@upgrade-the-workers';
const TOKEN = 'abcdef.0123456789abcdef';
const stored = new Map<string, string>();

beforeEach(() => {
  stored.clear();
  vi.stubGlobal('sessionStorage', {
    getItem: (key: string) => stored.get(key) ?? null,
    setItem: (key: string, text: string) => stored.set(key, text),
    removeItem: (key: string) => stored.delete(key),
  });
});
afterEach(() => vi.unstubAllGlobals());

function loadSample(name: string): object {
  const sample = JSON.parse(readFileSync(`tests/host/stored/${name}.json`, 'utf8')) as object;
  for (const [key, value] of Object.entries(sample)) stored.set(key, JSON.stringify(value));
  return sample;
}

test('runbook-run 1 opens whole after a reload, and without its victim in another run', () => {
  loadSample('runbook-run-1');
  const cluster = {
    PEERS: 'a=https://192.0.2.1:2380\nb=https://192.0.2.2:2380',
    DATA: '/srv/etcd',
  };
  const done = ['enter-your-values'];
  const run = readRun(replace);
  expect(run).toEqual({ texts: { ...cluster, FAILED: 'b' }, done, doneOn: [] });
  expect(resumeRun(replace, run, 'reload')).toEqual(run);
  expect(resumeRun(replace, run, 'link')).toEqual({ texts: cluster, done, doneOn: [] });
  expect(resumeRun(replace, run, 'history').texts).toEqual(cluster);
  expect(readRun(describePage(readRunbook('restore')))).toEqual(EMPTY_RUN);

  writeRun(replace, run);
  expect([...stored.keys()]).toEqual([`quorate:runbook-run:2:${replace.slug}`]);
  expect(readRun(replace)).toEqual(run);
});

test('the ticks of runbook-run 1 go to the member that it names', () => {
  loadSample('runbook-run-1-repeats');
  expect(readRun(replace).doneOn).toEqual([{ host: 'b', step: 'stop-the-failed-member' }]);
});

test('an upgrade in runbook-run 1 keeps its name and ticks, without guessing whose they are', () => {
  loadSample('runbook-run-1-repeats');
  const run = readRun(upgrade);
  const step = 'upgrade-kubeadm-on-the-worker';
  expect(run.texts).toEqual({ VERSION: '1.36.3', PATCHES: 'none', NODE: 'cp-3' });
  expect(upgrade.steps.filter((one) => isTicked(upgrade, run, one))).toEqual([
    'enter-your-values',
    'drain-the-control-plane-node',
    step,
  ]);
  expect(entriesAt(upgrade, run, 'drain-the-worker').values).not.toHaveProperty('NODE');

  const named = enter(run, WORKER, 'worker-1');
  expect(isTicked(upgrade, named, step)).toBe(false);
  const moved = moveTicks(named, upgrade.repeats.at(-1)!, '', 'worker-1');
  expect(isTicked(upgrade, moved, step)).toBe(true);
});

test('runbook-run 2 opens whole, and its node lasts through Back but not into a new visit', () => {
  const [sample] = Object.values(loadSample('runbook-run-2')) as unknown[];
  const run = readRun(upgrade);
  expect(run).toEqual(sample);
  expect(resumeRun(upgrade, run, 'history')).toEqual(run);
  const texts = { VERSION: '1.36.3', PATCHES: 'none' };
  expect(resumeRun(upgrade, run, 'link')).toEqual({ ...run, texts });
});

test('another version’s ticks survive a reload', () => {
  const doneOn = [{ host: 'worker-1', step: 'drain-the-worker' }];
  writeRun(upgrade, enter({ texts: { VERSION: '1.36.2' }, done: [], doneOn }, 'VERSION', '1.37.0'));
  expect(readRun(upgrade).doneOn).toEqual([]);
  expect(enter(readRun(upgrade), 'VERSION', '1.36.2').doneOn).toEqual(doneOn);
});

test('a finished run forgets its victim, and a new visit starts without its ticks', () => {
  const start: Run = { ...EMPTY_RUN, texts: { DATA: '/srv/etcd', FAILED: 'b' } };
  const run = replace.steps.reduce((now, step) => setTick(replace, now, step, true)!, start);
  writeRun(replace, run);
  const texts = { DATA: '/srv/etcd' };
  expect(readRun(replace)).toEqual({ ...run, texts });
  expect(resumeRun(replace, readRun(replace), 'link')).toEqual({ ...EMPTY_RUN, texts });

  writeRun(replace, enter(run, 'FAILED', 'c'));
  expect(readRun(replace).texts['FAILED']).toBe('c');
});

test.each([TOKEN, `--token ${TOKEN}`, `--token=${TOKEN}.`, `sha256:${'12'.repeat(32)}`])(
  '%s isn’t stored, even from the wrong field',
  (text) => {
    const texts = { JOIN: 'kubeadm join', NODE: text, [WORKER]: text };
    writeRun(upgrade, { texts, done: [], doneOn: [{ host: text, step: 'drain-the-worker' }] });
    expect([...stored]).toEqual([]);
  },
);

test.each([
  ['FAILED', 'etcd01.productioncluster.acme.com'],
  ['FAILED', 'etcd01.productioneurope.acme.com'],
  ['FAILED', 'k8s-etcd01.productioneurope'],
  ['PEERS', 'etcd01.productioneurope=https://etcd01.productioneurope:2380'],
  ['SNAPSHOT', '/srv/backup.2026010112000000'],
  ['SNAPSHOT', `/srv/${'12'.repeat(32)}.db`],
])('%s stores %s, which only resembles a token', (variable, text) => {
  writeRun(replace, enter(EMPTY_RUN, variable, text));
  expect(readRun(replace).texts).toEqual({ [variable]: text });
});

test('each valid list of members is offered once, as its runbook left it', () => {
  const [a, b, c] = ['a', 'b', 'c'].map((name, at) => `${name}=https://192.0.2.${at + 1}:2380`);
  const runs = [
    { PEERS: `${a}\n${b}` },
    { PEERS: `${b},${a}` },
    { PEERS: 'a' },
    { PEERS: `${a},${b}`, NEW_PEERS: `${a},${c}` },
  ];
  expect(listMemberLists(runs)).toEqual([`${a},${b}`, `${a},${c}`]);
});

describe.each([1, 2])('in format %i', (format) => {
  test.each([
    '{',
    'null',
    '{"texts":1}',
    '{"texts":{"DATA":7},"done":[]}',
    '{"texts":{},"done":[],"doneOn":[null]}',
  ])('the damaged entry %s opens as an empty run', (text) => {
    stored.set(`quorate:runbook-run:${format}:${replace.slug}`, text);
    expect(readRun(replace)).toEqual(EMPTY_RUN);
  });
});
