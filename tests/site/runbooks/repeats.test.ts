import { describe, expect, test } from 'vitest';
import { formatMarkdown } from '../../../src/runbooks/page/format-markdown.ts';
import { describePage, type PageData } from '../../../src/runbooks/page/page-data.ts';
import {
  findDoubt,
  formatProgress,
  isDoneEverywhere,
  listCordoned,
  listEarlierHosts,
  mayBeTypo,
  tickAll,
} from '../../../src/runbooks/page/progress.ts';
import {
  EMPTY_RUN,
  enter,
  entriesAt,
  findRepeat,
  isTicked,
  listHosts,
  setTick,
  type Run,
} from '../../../src/runbooks/page/run.ts';
import { resumeRun } from '../../../src/runbooks/page/stored-run.ts';
import type { Repeat } from '../../../src/runbooks/repeats.ts';
import { readRunbook, readRunbooks } from '../../../src/runbooks/runbooks.ts';

const PEERS = [1, 2, 3, 4, 5].map((n) => `cp-${n}=https://192.0.2.${n}:2380`).join();

/** The hosts that a page's blocks name, in their titles or their code. */
function listNamed(page: PageData, run: Run, anchors: readonly string[]): string[] {
  const sections = page.sections.filter(({ anchor }) => anchors.includes(anchor));
  const markdown = formatMarkdown({ ...page, sections }, run, '');
  const blocks = markdown.match(/^\*\*Run on:[^]*?^```$/gm) ?? [];
  return [...new Set(blocks.join().match(/\b(?:cp|worker)-\d/g))];
}

describe('an upgrade', () => {
  const page = describePage(readRunbook('upgrade'));
  const [first, others, kubelets, workers] = page.repeats as [Repeat, Repeat, Repeat, Repeat];
  const finish = (run: Run, repeat: Repeat, host: string): Run =>
    tickAll(page, enter(run, repeat.key, host), repeat);
  const errorOf = (run: Run, repeat: Repeat): string | undefined =>
    entriesAt(page, run, repeat.steps[0]!).errors['NODE'];

  test('keeps each version’s ticks apart, also while the version is being typed', () => {
    const type = (run: Run, ...texts: string[]): Run =>
      texts.reduce((now, text) => enter(now, 'VERSION', text), run);
    const done = finish(type(EMPTY_RUN, '1.36.2'), workers, 'worker-1');
    const next = type(done, '1.3', '1.37', '1.37.1', '1.37.12');
    expect(formatProgress(next, workers, 'worker-1')).toBe('worker-1: not started');
    expect(formatProgress(type(next, '', '1.36.2'), workers, 'worker-1')).toBe('worker-1: done');
  });

  test('never takes a node that an earlier part upgraded for a typo', () => {
    const upgraded = finish(finish(EMPTY_RUN, first, 'east-2'), others, 'cp-2');
    const moveOn = (from: string): Run => {
      const begun = setTick(page, enter(upgraded, kubelets.key, from), kubelets.steps[1]!, true)!;
      return enter(begun, kubelets.key, 'cp-2');
    };
    expect(mayBeTypo(page, moveOn('east-2'), kubelets, 'east-2')).toBe(false);
    expect(mayBeTypo(page, moveOn('cp2'), kubelets, 'cp2')).toBe(true);
  });

  test.each([
    ['wroker-2', 'upgrade-kubeadm-on-the-worker', true],
    ['worker-1', 'upgrade-kubeadm-on-the-worker', false],
    ['worker-2b', 'upgrade-kubeadm-on-the-worker', false],
    ['spare-2', 'drain-the-worker', false],
  ])('may take %s, after %s, for a typo of worker-2: %s', (host, step, isTypo) => {
    const begun = setTick(page, enter(EMPTY_RUN, workers.key, host), step, true)!;
    expect(mayBeTypo(page, enter(begun, workers.key, 'worker-2'), workers, host)).toBe(isTypo);
  });

  test('calls a step done only when every known node has had it', () => {
    const upgraded = finish(finish(EMPTY_RUN, first, 'cp-1'), others, 'cp-2');
    const half = finish(upgraded, kubelets, 'cp-1');
    const runs = [upgraded, half, enter(finish(half, kubelets, 'cp-2'), kubelets.key, '')];
    const step = kubelets.steps[0]!;
    expect(runs.map((run) => isDoneEverywhere(page, run, kubelets, step))).toEqual([
      false,
      false,
      true,
    ]);
  });

  test('doubts a kubelet whose control plane wasn’t upgraded', () => {
    const named = enter(finish(EMPTY_RUN, first, 'cp-1'), others.key, 'cp-2');
    const run = setTick(page, named, others.steps[0]!, true)!;
    expect(findDoubt(page, tickAll(page, run, others), kubelets, 'cp-1')).toBeUndefined();
    expect(findDoubt(page, run, kubelets, 'cp-1')).toContain('cp-2 hasn’t finished');
    expect(findDoubt(page, run, kubelets, 'cp-2')).toContain('hasn’t finished “Upgrade the other');
    expect(findDoubt(page, run, kubelets, 'worker-1')).toContain('Check that it belongs');
    expect(findDoubt(page, run, workers, 'worker-1')).toBeUndefined();
    expect(findDoubt(page, EMPTY_RUN, kubelets, 'cp-1')).toBeUndefined();
  });

  test('knows a cordoned node until it’s uncordoned, also after the version changes', () => {
    const named = enter(enter(EMPTY_RUN, 'VERSION', '1.36.2'), workers.key, 'worker-1');
    const drained = setTick(page, named, 'drain-the-worker', true)!;
    const next = enter(drained, 'VERSION', '1.36.3');
    const runs = [named, drained, tickAll(page, drained, workers), next];
    expect(
      [...runs, finish(next, workers, 'worker-1')].map((run) => listCordoned(page, run, workers)),
    ).toEqual([[], ['worker-1'], [], ['worker-1'], []]);
  });

  test('starts the next version with no node named, and remembers the nodes', () => {
    const start = finish(enter(EMPTY_RUN, 'VERSION', '1.36.2'), first, 'cp-1');
    const done = finish(finish(start, others, 'cp-2'), others, 'cp-3');
    const next = enter(done, 'VERSION', '1.37.1');
    expect(listNamed(page, next, page.steps)).toEqual([]);
    expect(listEarlierHosts(page, next, others)).toEqual(['cp-2', 'cp-3']);
    expect(listEarlierHosts(page, enter(next, first.key, 'cp-2'), others)).toEqual(['cp-3']);
  });

  test('names only the current node in each part, and starts each without ticks', () => {
    const plan = new Map([
      [first, ['cp-1']],
      [others, ['cp-2', 'cp-3']],
      [kubelets, ['cp-1', 'cp-2', 'cp-3']],
      [workers, ['worker-1', 'worker-2', 'worker-3']],
    ]);
    let run = EMPTY_RUN;
    for (const [repeat, hosts] of plan) {
      expect(listNamed(page, run, repeat.steps)).toEqual([]);
      for (const host of hosts) {
        run = resumeRun(page, enter(run, repeat.key, host), 'history');
        expect(listNamed(page, run, repeat.steps)).toEqual([host]);
        expect(repeat.steps.filter((step) => isTicked(page, run, step))).toEqual([]);
        run = tickAll(page, run, repeat);
      }
    }
    expect(formatMarkdown(page, run, '')).toContain(
      'Drain the worker (done for worker-1, worker-2, worker-3)',
    );
    expect(listNamed(page, resumeRun(page, run, 'link'), page.steps)).toEqual([]);
  });

  test('lists the control-plane nodes whose kubelets are left', () => {
    const run = finish(finish(finish(EMPTY_RUN, first, 'cp-1'), others, 'cp-2'), kubelets, 'cp-2');
    expect(
      listHosts(page, run, kubelets).map((host) => formatProgress(run, kubelets, host)),
    ).toEqual(['cp-1: not started', 'cp-2: done']);
  });

  test('refuses a control-plane node as a worker, and a worker as a control-plane node', () => {
    const typed = enter(enter(EMPTY_RUN, kubelets.key, 'cp-3'), workers.key, 'cp-3');
    expect(errorOf(typed, workers)).toContain('listed under “Upgrade the control-plane');
    expect(errorOf(typed, kubelets)).toBeUndefined();
    expect(listNamed(page, typed, workers.steps)).toEqual([]);

    const ticked = enter(finish(EMPTY_RUN, workers, 'worker-1'), kubelets.key, 'worker-1');
    expect(errorOf(ticked, kubelets)).toContain('“Upgrade the workers”');
    expect(errorOf(ticked, workers)).toBeUndefined();
  });
});

describe.each(readRunbooks().map((runbook) => describePage(runbook)))('$slug', (page) => {
  test('keeps ticks by host, in every step that asks for one', () => {
    for (const { anchor, text } of page.sections) {
      if (anchor === 'enter-your-values') continue;
      const variable = /^<!-- field (NODE|NEW_NODE|FAILED|MEMBER) /m.exec(text)?.[1];
      expect(variable && findRepeat(page, anchor)?.variable, anchor).toBe(variable);
    }
    for (const repeat of page.repeats) {
      const step = repeat.steps[0]!;
      expect(setTick(page, EMPTY_RUN, step, true)).toBeUndefined();
      const run = tickAll(page, enter(EMPTY_RUN, repeat.key, 'a'), repeat);
      const next = enter(run, repeat.key, 'b');
      expect(isTicked(page, next, step)).toBe(false);
      expect(isTicked(page, enter(next, repeat.key, 'a'), step)).toBe(true);
    }
  });

  test('calls no host healthy once the victim is cleared', () => {
    const run = { ...EMPTY_RUN, texts: { PEERS, FAILED: 'cp-3', NODE: 'cp-3' } };
    const markdown = formatMarkdown(page, resumeRun(page, run, 'history'), '');
    expect(markdown).not.toMatch(/^\*\*Run on:\*\* (?:One healthy|Every remaining).*cp-3/m);
  });
});

test('a member that was taken out earlier in the run isn’t called healthy', () => {
  const page = describePage(readRunbook('replace-member'));
  const start = { ...EMPTY_RUN, texts: { PEERS, FAILED: 'cp-5' } };
  const run = enter(setTick(page, start, 'stop-the-failed-member', true)!, 'FAILED', 'cp-4');
  expect(listNamed(page, run, ['promote-the-learner'])).toEqual(['cp-1', 'cp-2', 'cp-3']);
});
