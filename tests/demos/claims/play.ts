/* What the tests of the quick answers' claims share. */
import { expect } from 'vitest';
import { runPreloaded, SECOND } from '../../../labs/cluster/kernel/index.ts';
import type { MonitorName } from '../../../labs/demos/demo.ts';
import type { DemoRun } from '../../../labs/host/demo/index.ts';
import { openDemo, playControls } from '../../../labs/host/demo/figure.ts';
import { takeStory } from '../../../labs/host/demo/take-steps.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { playRecord } from '../../../labs/host/replay.ts';
import { playTask } from '../../../labs/host/player/play-task.ts';
import { observeCluster } from '../../../labs/observers/state/index.ts';
import type { ClusterState, PodState } from '../../../labs/observers/state/state-shape.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

/** Returns an assertion that the page still makes a claim, so that a rewrite revisits its proof. */
export function claimsOfPage(page: string): (claim: string) => void {
  const text = readPageSource(page)
    .replace(/\[([^\]]+)\]\([^)]+\)/g, '$1')
    .replace(/\*\*|`/g, '')
    .replace(/\s+/g, ' ');
  return (claim) => expect(text, `the text of ${page}`).toContain(claim);
}

export const claimsOf = (answer: string): ((claim: string) => void) =>
  claimsOfPage(`answers/${answer}`);

/** Opens a demo, and checks that it's at rest and its goal is open. */
export async function open(id: string): Promise<DemoRun> {
  const run = await openDemo(id);
  expect([run.status.isGoalMet, run.speed]).toEqual([false, run.hasClock ? 1 : 0]);
  expect(run.session.commands.filter(({ code }) => code !== 0)).toEqual([]);
  return run;
}

/** Presses the demo's button, which must meet its goal with the last of `moves` and no earlier. */
export function solve(run: DemoRun, moves = 1): void {
  for (const { uses } of run.demo.experiment.slice(0, moves)) {
    expect(run.status.isGoalMet).toBe(false);
    playControls(run, ...uses);
  }
  expect(run.status.isGoalMet).toBe(true);
}

export function use(run: DemoRun, control: string): void {
  runPreloaded(run.use(control));
}

/** Runs for some seconds, and returns the share of each monitor's requests that failed. */
export function watch(run: DemoRun, seconds: number): Partial<Record<MonitorName, number>> {
  const startUs = run.session.nowUs;
  const results = new Map<string, Map<number, boolean>>();
  while (run.session.nowUs < startUs + seconds * SECOND) {
    runPreloaded(run.tick());
    if ((run.session.nowUs - startUs) % SECOND !== 0) continue;
    for (const { name, samples } of run.status.monitors) {
      const seen = results.get(name) ?? new Map<number, boolean>();
      for (const { atUs, error } of samples) if (atUs > startUs) seen.set(atUs, Boolean(error));
      results.set(name, seen);
    }
  }
  return Object.fromEntries(
    [...results].map(([name, seen]) => [
      name,
      [...seen.values()].filter(Boolean).length / seen.size,
    ]),
  );
}

export function expectAboutHalf(share: number | undefined): void {
  expect(share).toBeGreaterThan(0.3);
  expect(share).toBeLessThan(0.7);
}

/** Runs a command on the workstation. */
export function shell({ session }: DemoRun, line: string): { code: number; output: string } {
  runPreloaded(playTask(session, [line]));
  const output = session.takeOutput('workstation').split('\u001b[?2004l').at(-1)!;
  return { code: session.commands.at(-1)!.code, output };
}

export function stepsOf(run: DemoRun): string[] {
  return (takeStory(run)?.frames ?? run.status.trace.hops).map(({ text }) => text);
}

export function podsIn(run: DemoRun): PodState[] {
  return run.state.scene.cluster!.pods.filter(({ namespace }) => namespace === 'default');
}

/** Replays the run as *Open with a terminal* does, and expects the same hosts, leaders and pods. */
export async function expectSameInPlayground(run: DemoRun): Promise<void> {
  const { endUs, record, seed } = run.record;
  const session = await openSession({ lesson: run.session.lesson, seed });
  const readState = run.state.scene.cluster && observeCluster(session.cluster);
  const report = await playRecord(session, { record, endUs, isOfOtherBuild: true });
  expect(report).toEqual({ replacements: [] });
  const outline = (state: ClusterState | undefined) => ({
    etcd: state?.components.filter(({ name }) => name === 'etcd'),
    nodes: state?.nodes.map(({ isReady, name }) => [name, isReady]),
    pods: state?.pods
      .filter(({ namespace }) => namespace === 'default')
      .map(({ ip, name, node, status }) => [name, node, ip, status]),
  });
  expect(outline(readState?.())).toEqual(outline(run.state.scene.cluster));
  const power = (one: typeof session) => one.takeScene().machines.map(({ isOn }) => isOn);
  expect(power(session)).toEqual(power(run.session));
}
