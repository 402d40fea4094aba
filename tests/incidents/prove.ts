/* The tests that every cause must pass. */
import { describe, expect, test } from 'vitest';
import type { Sample } from '../../labs/host/protocol/incident.ts';
import { findDistraction } from '../../labs/incidents/distractions.ts';
import type { Impact, NamedIncident } from '../../labs/incidents/incident.ts';
import { observeCluster } from '../../labs/observers/state/index.ts';
import { drawView } from '../../src/diagram/index.ts';
import { isHighlighted } from '../../src/diagram/subjects.ts';
import { expectCauses } from '../observers/why/expected-causes.ts';
import { explainSymptom, hostOf, isAskedByCommand } from '../observers/why/symptoms.ts';
import { Attempt, codeFor } from './attempt.ts';
import { proveUsefulCommands } from './useful-commands.ts';

/** How long the fault must last without a fix. The check's own two-minute wait makes it ten. */
const UNATTENDED_SECONDS = 8 * 60;

export interface Thoroughness {
  /** Whether the fault is left alone for ten minutes, and the wrong and alternative fixes run. */
  readonly isThorough: boolean;
  /** Whether to stop after the symptom and its evidence. Each check simulates several minutes. */
  readonly skipsChecks?: boolean;
  /** The reference fix runs on one of a cause's hosts and the other fixes on the next ones. */
  readonly startingHost: number | 'each';
}

export function proveCause(
  incident: NamedIncident,
  index: number,
  { isThorough, skipsChecks, startingHost }: Thoroughness,
): void {
  const { hosts = [''], id, otherFixes = [], wrongFixes } = incident.causes[index]!;
  const open = (host: number) => Attempt.open(incident, codeFor(incident, index, host));
  for (const host of startingHost === 'each' ? hosts.keys() : [startingHost % hosts.length]) {
    describe(`${incident.id}: ${id} ${hosts[host]}`.trim(), () => {
      if (skipsChecks) {
        test('shows its symptom and evidence', async () => proveSymptom(await open(host)));
        return;
      }
      test('shows its symptom and evidence, stays broken, and the fix passes', async () =>
        proveReferenceFix(await open(host), isThorough ? UNATTENDED_SECONDS : 0));
      if (!isThorough) return;
      for (const [at, { verdict, clusterGeneration }] of wrongFixes.entries()) {
        test(`wrong fix number ${at + 1} is ${verdict}`, async () => {
          const tested = clusterGeneration ? { ...incident, clusterGeneration } : incident;
          const attempt = await Attempt.open(tested, codeFor(incident, index, host + 1));
          const { run, says = '' } = attempt.run.scenario.cause.wrongFixes[at]!;
          attempt.apply(run);
          const result = attempt.check();
          expect(result).toMatch(new RegExp(`^${verdict}: `));
          expect(result).toContain(says);
        });
      }
      for (const at of otherFixes.keys()) {
        test(`alternative fix number ${at + 1} passes the check`, async () => {
          const attempt = await open(host + 1 + at);
          attempt.apply(attempt.run.scenario.cause.otherFixes![at]!);
          expect(attempt.check()).toMatch(/^passed: /);
        });
      }
    });
  }
}

function proveSymptom(attempt: Attempt): void {
  const { run } = attempt;
  const { evidence, impact } = run.scenario.cause;
  const { api, customers } = run.status;
  expect({ customers: impactOf(customers), api: impactOf(api) }, 'impact').toEqual(impact);
  expect(run.timeline[0]?.kind, 'the first entry of the timeline').toBe('cause');
  expect(findUndrawn(attempt), 'highlights that the debrief’s view doesn’t draw').toEqual([]);
  proveChain(attempt);
  for (const { run: line, shows } of evidence) {
    expect(attempt.type(line).output, line).toContain(shows);
  }
}

function proveReferenceFix(attempt: Attempt, unattendedSeconds: number): void {
  const { run } = attempt;
  proveSymptom(attempt);
  attempt.wait(unattendedSeconds);
  expect(attempt.check(), 'without a fix').toMatch(/^failed: /);
  // A team's incident may predate `intermittent`, and must keep passing.
  if (!run.scenario.incident.id.startsWith('team/')) {
    const { downtimeSeconds } = run.setbacks;
    expect(downtimeSeconds, 'downtime blamed on the reader').toEqual({ customers: 0, api: 0 });
  }
  attempt.apply(run.scenario.cause.fix);
  expect(attempt.check(), 'after the reference fix').toMatch(/^passed: /);
  expect(run.check.brokenLines, 'restart and shortcut lines with an error').toEqual([]);
  proveDistraction(attempt);
  const { causeNumber, incident } = run.scenario;
  if (causeNumber === 1 && !incident.id.startsWith('team/')) proveUsefulCommands(attempt);
}

/** The fix has passed with the distraction still in place, so it's harmless. */
function proveDistraction(attempt: Attempt): void {
  const distraction = findDistraction(
    attempt.run.scenario.incident,
    attempt.session.cluster.topology,
  );
  if (distraction === undefined) return;
  const { error, file, service } = distraction;
  const look = `ps aux; du -h ${file}; journalctl -u ${service} -n 3`;
  const { output } = attempt.type(`ssh worker-1 '${look}'`);
  for (const text of [`/usr/local/sbin/${service}`, '600M', error]) expect(output).toContain(text);
  expect(attempt.type('incident debrief').output).toContain(`\`${file}\` were harmless`);
}

function findUndrawn({ run, session }: Attempt): string[] {
  const { highlight, view } = run.brief;
  const scene = { ...session.takeScene(), cluster: observeCluster(session.cluster)() };
  const { boxes } = drawView(view, scene, { width: 600, height: 360 }, highlight);
  return highlight.filter((subject) => !boxes.some((box) => isHighlighted(box, [subject])));
}

/** Looks only at the last 15 requests, since earlier ones may predate the failure. */
function impactOf(samples: readonly Sample[]): Impact {
  const recent = samples.slice(-15);
  const failed = recent.filter(({ error }) => error !== undefined).length;
  return failed === 0 ? 'none' : failed === recent.length ? 'all' : 'some';
}

/** The debrief's chain leads to the cause, in each of the course's incidents. */
function proveChain(attempt: Attempt): void {
  const { cause, incident } = attempt.run.scenario;
  if (incident.id.startsWith('team/') || isAskedByCommand(incident.id)) return;
  const answer = explainSymptom(attempt);
  expectCauses(`${incident.id}/${cause.id}`, answer, hostOf(attempt));
  expect(JSON.stringify(answer ?? ''), 'the debrief’s story').not.toContain('lab’s setup');
}
