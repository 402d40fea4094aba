// A lab keeps the Kubernetes versions of its generation. See "Raising the Kubernetes version" in
// docs/compatibility.md.
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { defaultSettings, generations, Kernel } from '../../../labs/cluster/kernel/index.ts';
import { buildOf, minorOf } from '../../../labs/cluster/machine/index.ts';
import { withOwnVersions } from '../../../labs/host/steps/own-versions.ts';
import { findIncident } from '../../../labs/incidents/index.ts';
import { findProblem } from '../../../labs/incidents/validate.ts';
import { findFault } from '../../../labs/lessons/kit/definition/check-lesson.ts';
import { findLesson } from '../../../labs/lessons/index.ts';
import { generationOf, versionOf } from '../../../labs/topology/generations.ts';
import { shiftVersions } from '../../../labs/topology/shift-versions.ts';
import releasedChanges from './released-generations.json' with { type: 'json' };

const upgrade = findLesson('upgrade')!;
const incident = findIncident('upgrade-unfinished')!;
const { kubernetes } = defaultSettings;

/** Add a row when a generation is released. Never change one. */
const RELEASED = [
  'v1.35.7 v1.36.3, etcd 3.5, kube-proxy',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy coredns',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy coredns',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy coredns',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy coredns',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy coredns',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy coredns',
  'v1.35.7 v1.36.3, etcd 3.6, kube-proxy coredns',
];

it('released generations keep their versions and add-ons', () => {
  const rows = generations.map(
    (one) =>
      `${one.kubernetes.join(' ')}, etcd ${one.etcd}, ${['kube-proxy', ...one.addons].join(' ')}`,
  );
  expect(rows.slice(0, RELEASED.length)).toEqual(RELEASED);
});

it('released generations keep their flags', () => {
  expect(releasedChanges, 'List what the generation changed').toHaveLength(RELEASED.length);
  // A later flag isn't listed, and must have its first value in every released generation.
  const expected = { ...generations[0] };
  for (const [at, changes] of releasedChanges.entries()) {
    expect(generations[at], `generation ${at + 1}`).toEqual(Object.assign(expected, changes));
  }
});

it('a generation only appends versions: each is the next minor, with its own build', () => {
  for (const [at, { kubernetes: earlier }] of generations.slice(0, -1).entries()) {
    expect(generations[at + 1]!.kubernetes.slice(0, earlier.length)).toEqual(earlier);
  }
  expect(kubernetes.map(minorOf)).toEqual(kubernetes.map((_, at) => minorOf(kubernetes[0]!) + at));
  expect(new Set(kubernetes.map(buildOf)).size, 'Add it to `builds`').toBe(kubernetes.length);
});

it('a kernel without a cluster has the generation of a new lab', () => {
  expect(new Kernel('bare').settings).toBe(generationOf(upgrade.topology));
});

it('the upgrade chapter and incident are written for the latest version', () => {
  // The page shows their text as it's written, and only the lab shifts the versions.
  expect([upgrade.writtenFor, incident.writtenFor]).toEqual([kubernetes.at(-1), kubernetes.at(-1)]);
});

it('`writtenFor` must be a version that the lab has', () => {
  expect(findFault({ ...upgrade, writtenFor: '1.36' })).toContain('`writtenFor` must be v1.35.7');
  expect(findProblem({ ...incident, writtenFor: '1.36' })).toContain(
    '`writtenFor` must be v1.35.7',
  );
});

describe('after a generation with a new version is appended', () => {
  const [previous, latest] = kubernetes.slice(-2) as [string, string];
  const next = `v1.${minorOf(latest) + 1}.0`;
  const old = { ...upgrade.topology, generation: generations.length };
  const raised = { ...upgrade.topology, generation: generations.length + 1 };
  const list = generations as unknown[];

  // `defaultSettings` is chosen at import, so it's changed in place and a copy takes its number.
  beforeAll(() => {
    list.splice(-1, 0, { ...defaultSettings });
    Object.assign(defaultSettings, { kubernetes: [...kubernetes, next] });
  });
  afterAll(() => {
    Object.assign(defaultSettings, { kubernetes });
    list.splice(-2, 1);
  });

  it('a cluster on the previous version starts on its own generation’s', () => {
    expect([versionOf(old), versionOf(raised)]).toEqual([previous, latest]);
  });

  it('solutions and starting states get their own generation’s versions', () => {
    const [kept, shifted] = [old, raised].map((topology) => withOwnVersions(upgrade, topology));
    expect(kept).toEqual(upgrade);
    const apply = `ssh cp-1 kubeadm upgrade apply ${next} --yes`;
    const diff = `ssh cp-1 kubeadm upgrade diff ${next}`;
    expect(shifted!.words.steps[1]!.solution.slice(0, 2)).toEqual([diff, apply]);
    expect(JSON.stringify(shifted!.starts['skew'])).toContain(apply);
  });

  it('text written for the new version is shifted back, and other numbers stay', () => {
    const textOf = (from: string, to: string): string =>
      `s/v1.${minorOf(from)}/v1.${minorOf(to)}/ kubeadm=${to.slice(1)}-1.1 ${from}. ` +
      `10.1.${minorOf(next)}.2 1.${minorOf(next)}.99 busybox:1.${minorOf(next)}`;
    expect(shiftVersions(textOf(latest, next), next, old)).toBe(textOf(previous, latest));
  });
});
