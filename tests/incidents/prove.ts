/* The tests that every cause must pass. */
import { describe, expect, test } from 'vitest';
import { listExpectations } from '../../labs/host/incident/check.ts';
import type { Sample } from '../../labs/host/protocol/incident.ts';
import { findDistraction } from '../../labs/incidents/distractions.ts';
import type { Impact } from '../../labs/incidents/incident.ts';
import { explainFalseFacts } from '../../labs/observers/account/explain-facts.ts';
import { observeScenes } from '../../labs/observers/history/whole-scene.ts';
import { observeCluster } from '../../labs/observers/state/index.ts';
import { drawView } from '../../src/diagram/index.ts';
import { isHighlighted } from '../../src/diagram/subjects.ts';
import { expectCauses } from '../observers/why/expected-causes.ts';
import { explainSymptom, hostOf, isAskedByCommand } from '../observers/why/symptoms.ts';
import { Attempt, codeFor } from './attempt.ts';
import type { IncidentCause } from './causes.ts';
import { proveUsefulCommands } from './useful-commands.ts';

export function testCause({ incident, index, name }: IncidentCause): void {
  describe(`incident/${name}`, () => {
    test('shows its symptom and evidence, stays broken, and the fix passes', async () => {
      proveReferenceFix(await Attempt.open(incident, codeFor(incident, index)), 0);
    });
  });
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

export function proveReferenceFix(attempt: Attempt, unattendedSeconds: number): void {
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
  expect(explainFailedFix(attempt)).toBe('');
  expect(run.check.brokenLines, 'restart and shortcut lines with an error').toEqual([]);
  proveDistraction(attempt);
  const { causeNumber, incident } = run.scenario;
  if (causeNumber === 1 && !incident.id.startsWith('team/')) proveUsefulCommands(attempt);
}

/** Runs the check, and tells the incident's author why it didn't pass. Returns '' if it did. */
export function explainFailedFix(attempt: Attempt): string {
  const verdict = attempt.check();
  if (verdict.startsWith('passed: ')) return '';
  const scene = observeScenes(attempt.session.cluster, attempt.readState)();
  const facts = listExpectations(attempt.run.scenario).flatMap((expectation) =>
    'asserts' in expectation ? expectation.asserts : [],
  );
  const lines = ['The incident is still open after its `fix`.', `The reader sees: ${verdict}`];
  return [...lines, ...explainFalseFacts(scene, facts)].join('\n');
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
