// Each cause's wrong and alternative fixes, and ten minutes without a fix, on each of its hosts.
import { describe, expect, test } from 'vitest';
import { sampled } from '../sampling.ts';
import { Attempt, codeFor } from './attempt.ts';
import { allCauses, isSelectedCause, type IncidentCause } from './causes.ts';
import { proveReferenceFix } from './prove.ts';

/** How long the fault must last without a fix. The check's own two-minute wait makes it ten. */
const UNATTENDED_SECONDS = 8 * 60;

interface Variant {
  readonly title: string;
  /** What the check says about a wrong or alternative fix. */
  readonly verdict?: string;
  readonly prove: () => Promise<void>;
}

function listVariants({ incident, index }: IncidentCause, host: number): Variant[] {
  const { otherFixes = [], wrongFixes } = incident.causes[index]!;
  const code = codeFor(incident, index, host);

  const unattended: Variant = {
    title: 'stays broken for ten minutes, and then the fix passes',
    prove: async () => proveReferenceFix(await Attempt.open(incident, code), UNATTENDED_SECONDS),
  };
  const wrong = wrongFixes.map(({ clusterGeneration, verdict }, at): Variant => ({
    title: `wrong fix number ${at + 1} is ${verdict}`,
    verdict,
    prove: async () => {
      const tested = clusterGeneration ? { ...incident, clusterGeneration } : incident;
      const attempt = await Attempt.open(tested, code);
      const { run, says = '' } = attempt.run.scenario.cause.wrongFixes[at]!;
      attempt.apply(run);
      const result = attempt.check();
      expect(result).toMatch(new RegExp(`^${verdict}: `));
      expect(result).toContain(says);
    },
  }));
  const alternative = otherFixes.map((_, at): Variant => ({
    title: `alternative fix number ${at + 1} passes the check`,
    verdict: 'passed',
    prove: async () => {
      const attempt = await Attempt.open(incident, code);
      attempt.apply(attempt.run.scenario.cause.otherFixes![at]!);
      expect(attempt.check()).toMatch(/^passed: /);
    },
  }));
  return [unattended, ...wrong, ...alternative];
}

const variants = allCauses.flatMap((cause) => {
  const { hosts = [''] } = cause.incident.causes[cause.index]!;
  return hosts.flatMap((host, at) => {
    const name = `incident/${cause.name}${host && `/${host}`}`;
    return listVariants(cause, at).map((variant) => ({ ...variant, cause, name }));
  });
});

const withEveryVerdict = [
  'incident/node-not-ready/kubelet-disabled/worker-2: stays broken',
  'incident/node-not-ready/kubelet-disabled/worker-2: wrong fix number 1 ',
  'incident/kubectl-fails-at-random/no-check/cp-3: wrong fix number 1 ',
  'incident/pods-evicted/disk-full/worker-2: wrong fix number 1 ',
  'incident/pods-evicted/disk-full/worker-2: alternative fix number 1 ',
];
const isInCi = ({ name, title }: (typeof variants)[number]): boolean =>
  withEveryVerdict.some((start) => `${name}: ${title}`.startsWith(start));
const chosen = sampled(variants, { ci: isInCi, deep: 60, name: ({ name }) => name });

test('the fixes that CI tries get every kind of verdict', () => {
  const inCi = variants.filter(isInCi);
  expect(inCi).toHaveLength(withEveryVerdict.length);
  const verdicts = new Set(inCi.flatMap(({ verdict }) => verdict ?? []));
  expect(verdicts).toEqual(new Set(['failed', 'refused', 'relapsed', 'passed']));
});

for (const { name, prove, title } of chosen.filter(({ cause }) => isSelectedCause(cause))) {
  describe(name, () => test(title, prove));
}
