// Checks what /rules/ says against the recordings that it shows. rules.full.test.ts plays them.
import { expect, test } from 'vitest';
import { SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { FigureTrial } from '../../../labs/host/protocol/figure.ts';
import { ruleCatalogue } from '../../../labs/rules/catalogue.ts';
import { originalRules, RULE_NAMES, type RuleName } from '../../../labs/rules/index.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';
import { timeOf } from '../../../src/demos/draw/layouts.ts';
import { findClipBeforeChange, findGoalClip } from '../../../src/demos/play/playback.ts';
import { listStills } from '../../../src/demos/play/playback.ts';
import { demoFigure } from '../../../src/figures/scenes/scenes.ts';
import { claimsOfPage } from './play.ts';

const says = claimsOfPage('rules');

/** How the experiment ends with each rule, which is what print shows, and after its last move. */
async function readResults(name: RuleName) {
  const figure = await demoFigure(`rule-${name}`);
  const endOf = (at: number) => {
    const clip = figure.clips.at(at)!;
    const { frame } = listStills(clip).at(-1)!;
    return {
      trial: frame.panels[0]!.trial as Required<FigureTrial>,
      call: frame.rule!.call?.text,
      failedShare: clip.loop.filter(({ error }) => error).length / clip.loop.length,
      seconds: (timeOf(frame) - (clip.uses.at(-1)?.atUs ?? 0)) / SECOND,
    };
  };
  return {
    original: endOf(findClipBeforeChange(figure)),
    changed: endOf(findGoalClip(figure)),
    last: endOf(-1),
  };
}

function sum(counts: Readonly<Record<string, number>>): number {
  return Object.values(counts).reduce((total, count) => total + count, 0);
}

test.each(RULE_NAMES)('the section on %s links to the source that its rule models', (name) => {
  const section = readPageSource('rules').split(`<a id="${name}">`)[1]!.split('<a id=')[0];
  expect(section).toContain(`(${ruleCatalogue[name].source})`);
});

test('a dead API server keeps its share of the requests', async () => {
  const { changed, original } = await readResults('backends');
  says('one request in three fails');
  says('our HAProxy leaves out option redispatch');
  expect(original.failedShare).toBe(0);
  expect(changed.failedShare).toBeCloseTo(1 / 3, 0.7);
});

test('the second update undoes the first, and neither gets an error', async () => {
  const { changed, original } = await readResults('stale');
  says('both of you were told that it worked, and your new price is gone');
  expect(original.trial.writes).toMatchObject([{ result: 'saved' }, { result: 'failed' }]);
  expect(changed.trial.writes).toMatchObject([
    { writer: 'you', field: 'price', result: 'saved', isLost: true },
    { writer: 'colleague', field: 'color', result: 'saved' },
  ]);
});

test('two leaders save two prices, which outlast the partition', async () => {
  const { changed, last, original } = await readResults('quorum');
  says('each side of the partition has its own leader, and saves its own price');
  expect(original.trial.writes).toMatchObject([{ result: 'saved' }, { result: 'failed' }]);
  expect(changed.trial.writes).toMatchObject([{ result: 'saved' }, { result: 'saved' }]);
  expect(changed.trial.copies.filter(({ role }) => role === 'leader')).toHaveLength(2);
  says("Repairing the network doesn't help");
  says("The two members that saved yours can't follow that leader");
  expect(last.trial.copies.map(({ role }) => role)).toEqual(['diverged', 'diverged', 'leader']);
  expect(last.trial.writes).toMatchObject([{ writer: 'you', isLost: true }, { isLost: false }]);
  expect(last.trial.isCut).toBe(false);
  expect(new Set(last.trial.copies.map(({ fields }) => fields['price'])).size).toBe(2);
});

test('each of three leaders creates all the pods', async () => {
  const { changed, original } = await readResults('lease');
  const { counts, wanted } = changed.trial;
  says(`three leaders created ${sum(counts)} pods for ${wanted} replicas`);
  expect(Object.values(counts)).toEqual([wanted, wanted, wanted]);
  expect(Object.values(original.trial.counts)).toEqual([wanted]);
  says("hasn't been renewed for 15 seconds");
  expect(original.call).toMatch(/, 15\)/);
});

test('counting only ready pods creates far too many', async () => {
  const { changed, original } = await readResults('replicas');
  says(`it created ${sum(changed.trial.counts)} pods to replace ${changed.trial.wanted}.`);
  expect(sum(original.trial.counts)).toBe(original.trial.wanted);
});

test('one waiting pod becomes many rejected ones', async () => {
  const { changed, original } = await readResults('fit');
  says('One waiting pod has become an endless supply of failed ones');
  expect([original.trial.stages.waiting, sum(original.trial.counts)]).toEqual([1, 0]);
  expect(changed.trial.stages.ready).toBe(original.trial.stages.ready);
  expect(sum(changed.trial.counts)).toBeGreaterThan(20);
});

test('a container restarts far more often without a back-off', async () => {
  const { changed, original } = await readResults('restart');
  const { counts, seconds } = original.trial.restarts;
  says(`${sum(changed.trial.restarts.counts)} restarts in a minute instead of ${sum(counts)},`);
  expect([seconds, changed.trial.restarts.seconds]).toEqual([60, 60]);
  says('makes the first restart right away');
  expect(Number(Object.keys(counts)[0])).toBeLessThan(5);
  says('retried only every five minutes');
  expect(original.call).toContain(', 300)');
  expect(originalRules.restart(300, 300)).toBe(300);
});

test('only some requests fail, and only once the unready pod gets traffic', async () => {
  const { changed, original } = await readResults('endpoints');
  says("That alone doesn't prevent every error");
  says('a coin toss, although the healthy pod could have answered them all');
  expect(original.failedShare).toBe(0);
  expect(changed.failedShare).toBeGreaterThan(0.2);
  expect(changed.failedShare).toBeLessThan(0.8);
});

test('a healthy node keeps being marked NotReady', async () => {
  const { changed, original } = await readResults('lost');
  says('waits for 50 seconds without a heartbeat');
  expect([original.call, sum(original.trial.counts)]).toEqual([
    expect.stringContaining(', 50)'),
    0,
  ]);
  expect(original.trial.detection.seconds).toBeGreaterThanOrEqual(40);
  says(`marked NotReady ${sum(changed.trial.counts)} times in under half a minute`);
  expect(changed.seconds).toBeLessThan(30);
});
