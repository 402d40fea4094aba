// Compares the drill with recordings of the real scheduler. See tests/real/placements/README.md.
import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { hostsOf, type Design } from '../../../labs/designer/design.ts';
import { unjudgedOf } from '../../../labs/designer/report/text.ts';
import type { Drill } from '../../../labs/designer/results.ts';
import { explorationOf, verdictsOf } from '../../../labs/designer/survival.ts';
import { formatWorkload } from '../../../labs/designer/workloads.ts';
import { sampled } from '../../sampling.ts';
import { parseDesign } from '../../real/placements/case.ts';
import { explore } from './explore.ts';

/** Each workload's nodes, with `-` for a Pending pod. */
type Pods = Record<string, string>;

interface Install {
  readonly pods: Pods;
  readonly after?: { action: 'drain' | 'host' | 'zone'; pods: Pods; blocked?: string[] };
}

const folder = new URL('cases/', import.meta.url);
const read = (file: string): string => readFileSync(new URL(file, folder), 'utf8');
const all = readdirSync(folder).flatMap((file) => /^(.*)\.yaml$/.exec(file)?.[1] ?? []);

/** Everything that went wrong in an install, worked out without the drill's code. */
function listRealProblems(design: Design, { after, pods }: Install): string[] {
  const zoneOf = (node: string): string | undefined =>
    hostsOf(design).find(({ name }) => name === node)?.zone;
  const problems = Object.entries(pods).flatMap(([name, text]) => {
    const { length } = text.split(' ');
    const needed = name.startsWith('StatefulSet') && length > 2 ? Math.floor(length / 2) + 1 : 1;
    const isExposed = (places: (string | undefined)[]): boolean =>
      places.some((lost) => lost && places.filter((one) => one !== lost).length < needed);
    const [nodes, later] = [text, after?.pods[name] ?? ''].map((one) => one.match(/\w\S+/g) ?? []);
    // A pod that a quota refuses is missing, rather than Pending.
    const isMissing = after && name.startsWith('Deployment') && later!.length < length;
    const isPending = after?.pods[name]?.split(' ').includes('-');
    const isStuck = (isMissing || isPending) && nodes!.length === length;
    const found = {
      host: isExposed(nodes!) || nodes!.length === 0,
      zone: isExposed(nodes!.map(zoneOf)),
      maintenance: after?.action === 'drain' && isExposed(later!),
      [`unreplaced after ${after?.action}`]: isStuck,
    };
    return Object.keys(found).flatMap((problem) => (found[problem] ? `${name}: ${problem}` : []));
  });
  return [...problems, ...(after?.blocked ?? []).map((budget) => `${budget}: blocks`)];
}

function listPredictions(drill: Drill): string[] {
  const { blockingBudgets, risks } = explorationOf(drill)!;
  return [
    ...drill.workloads!.names.flatMap((workload) =>
      Object.entries(verdictsOf(drill, workload))
        .filter(([, verdict]) => verdict === 'depends' || verdict === 'fails')
        .map(([level]) => `${formatWorkload(workload)}: ${level}`),
    ),
    ...risks
      .filter(({ effect }) => effect === 'unreplaced')
      .map(
        (one) => `${formatWorkload(one.workload)}: unreplaced after ${one.failure.split('/')[0]}`,
      ),
    ...blockingBudgets.map((budget) => `${budget}: blocks`),
  ];
}

const chosen = sampled(all, { ci: ['preemption', 'shared-selector'], deep: 18 });

test.for(chosen)('%s gets no false all-clear', (name) => {
  const text = read(`${name}.yaml`);
  const { installs } = JSON.parse(read(`${name}.json`)) as { installs: Install[] };
  const design = parseDesign(text);
  const drill = explore(design, text);
  const unjudged = unjudgedOf(drill).map(({ what }) => what);
  const predicted = listPredictions(drill);
  const real = new Set(installs.flatMap((install) => listRealProblems(design, install)));
  const missed = [...real].filter(
    (one) => !predicted.includes(one) && !unjudged.includes(one.split(':')[0]!),
  );
  expect(missed).toEqual([]);
  // Declining to judge is right only if the real scheduler can't always start the workload either.
  const starts = (what: string): boolean =>
    installs.every(({ pods }) => !pods[what]?.split(' ').includes('-'));
  expect(unjudged.filter(starts)).toEqual([]);
});
