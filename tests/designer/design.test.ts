import { describe, expect, test } from 'vitest';
import {
  DEFAULT_DESIGN,
  formatCluster,
  hostsOf,
  moveHost,
  resize,
  spread,
  type Design,
} from '../../labs/designer/design.ts';
import { failuresOf } from '../../labs/designer/failures.ts';
import { describeChange, reasonFor, suggestDesign } from '../../labs/designer/suggestions.ts';
import { judge } from '../../labs/drill/api-impact.ts';
import { designOf } from '../../labs/drill/design-of.ts';
import type { Sample } from '../../labs/host/probe/probe.ts';
import { readFrontmatter } from '../../labs/markdown/frontmatter.ts';
import { layouts, sizesUpTo, survives } from '../drill/oracle.ts';

const placement = (design: Design): string =>
  hostsOf(design)
    .map(({ name, zone }) => `${name}:${zone?.at(-1) ?? '-'}`)
    .join(' ');
const designs = Object.values(layouts).flatMap((place) => sizesUpTo(7).map(place));

test('a Markdown lab reads a design’s description back', () => {
  for (const design of [...designs, resize(DEFAULT_DESIGN, { workerCpus: 16, workerMemory: 64 })]) {
    const { topology } = readFrontmatter(`---\n${formatCluster(design)}---`.split('\n'));
    const read = designOf(topology);
    expect({ ...read, zones: placement(read) }).toEqual({ ...design, zones: placement(design) });
  }
});

test('resizing keeps each host’s zone, and puts new hosts in the emptiest', () => {
  const design = moveHost(spread(DEFAULT_DESIGN, 3), 'lb', 'zone-c');
  const grown = resize(design, { controlPlanes: 4, workers: 3, loadBalancers: 2 });
  expect(placement(grown)).toBe(
    'lb-1:c lb-2:a cp-1:a cp-2:b cp-3:c cp-4:a worker-1:a worker-2:b worker-3:c',
  );
  expect(grown.etcdMembers).toBe(4);
  expect(placement(resize(moveHost(design, 'lb', undefined), { loadBalancers: 2 }))).toMatch(
    /^lb-1:- lb-2:- /,
  );
  expect(placement(resize(grown, { controlPlanes: 1, workers: 0, loadBalancers: 1 }))).toBe(
    'lb:c cp-1:a',
  );
});

describe('a suggestion', () => {
  test('removes its outage, and causes none in a host or zone failure that was survived', () => {
    for (const design of designs) {
      for (const failure of failuresOf(design).filter((one) => !survives(design, one))) {
        const suggested = suggestDesign(design, failure);
        const name = `${placement(design)}: ${failure.id}`;
        expect(suggested && survives(suggested, failure), name).toBe(true);
        const broken = failuresOf(design).filter(
          (one) => one.kind !== 'partition' && survives(design, one) && !survives(suggested!, one),
        );
        expect(broken, name).toEqual([]);
      }
    }
  });

  test.for([
    [{ controlPlanes: 1 }, 0, 'host/control-plane', 'Add cp-2 and cp-3.'],
    [{ controlPlanes: 2 }, 0, 'host/control-plane', 'Add cp-3.'],
    [{ controlPlanes: 1, etcd: 'external' }, 0, 'host/control-plane', 'Add cp-2.'],
    [{}, 3, 'host/balancer', 'Add a second load balancer in zone-b.'],
    [{ loadBalancers: 2 }, 2, 'zone/zone-a', 'Move cp-3 to zone-c.'],
    [{}, 0, 'maintenance/control-plane', 'Add cp-4 and cp-5.'],
  ] as const)('for %o in %i zones and %s is small', ([change, zones, id, expected]) => {
    const design = spread(resize(DEFAULT_DESIGN, change), zones);
    const failure = failuresOf(design).find((one) => one.id === id)!;
    expect(describeChange(design, suggestDesign(design, failure)!)).toBe(expected);
  });
});

test.for([0, 2, 3])(
  'with %i zones, new etcd members need another zone only if there are 2',
  (zones) => {
    const design = spread(DEFAULT_DESIGN, zones);
    const failure = failuresOf(design).find(({ id }) => id === 'maintenance/control-plane')!;
    expect(reasonFor(design, failure).includes('a third zone')).toBe(zones === 2);
  },
);

describe('the verdict on a client’s requests', () => {
  const SECOND = 1_000_000;
  const requests = (
    seconds: number,
    isBad: (at: number) => boolean,
    bad: Partial<Sample> = { outcome: 'refused' },
  ): Sample[] =>
    Array.from({ length: seconds }, (_, at) => {
      const slowUs = isBad(at) ? (bad.endUs ?? 0) : 0;
      return {
        startUs: at * SECOND,
        outcome: 'ok',
        ...(isBad(at) && bad),
        endUs: at * SECOND + slowUs,
      };
    });

  test.for([
    ['is ok without a failure', requests(21, () => false), { verdict: 'ok', seconds: 0 }],
    ['waits for a while after the last failure', requests(21, (at) => at < 8), undefined],
    [
      'ends at the last failure',
      requests(30, (at) => at === 2 || at === 7),
      { verdict: 'interrupted', seconds: 7 },
    ],
    [
      'counts a stalled request',
      requests(30, (at) => at === 3, { endUs: 2 * SECOND }),
      { verdict: 'interrupted', seconds: 3 },
    ],
    ['is down if nothing works', requests(55, () => true), { verdict: 'down', seconds: 0 }],
    [
      'is down if some never stop failing',
      requests(180, (at) => at % 3 === 0),
      { verdict: 'down', seconds: 0 },
    ],
  ] as const)('%s', ([, samples, expected]) => {
    expect(judge(samples, 0, samples.length * SECOND)).toEqual(expected);
  });
});
