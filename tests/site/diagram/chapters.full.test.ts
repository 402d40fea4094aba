/* The diagram after every step of every chapter. A fresh build has cached most of the scenes. */
import { expect, test } from 'vitest';
import { lessons } from '../../../labs/lessons/index.ts';
import { drawView } from '../../../src/diagram/index.ts';
import { isHighlighted } from '../../../src/diagram/subjects.ts';
import { summarize } from '../../../src/diagram/summary.ts';
import { sceneAfter } from '../../../src/figures/scenes.ts';
import { geometryFlaws } from './geometry-flaws.ts';
import { SIZES, VIEWS } from './sizes.ts';

const chapters = lessons
  .map(({ words }) => words)
  .filter(({ profile, steps }) => profile !== 'etcd' && steps.length > 0);

test.each(chapters)(
  '$id is drawn cleanly, with the subject of each step in view',
  async ({ id, steps }) => {
    const flaws: string[] = [];
    for (const { highlight = [], id: step, view = 'architecture' } of steps) {
      const scene = await sceneAfter(id, step);
      for (const [name, size] of Object.entries(SIZES)) {
        const found = VIEWS.flatMap((one) => geometryFlaws(drawView(one, scene, size, highlight)));
        flaws.push(...found.map((flaw) => `${step}, ${name}: ${flaw}`));
      }
      const { boxes } = drawView(view, scene, SIZES['1366×768'], highlight);
      const missing = highlight.filter(
        (subject) => !boxes.some((box) => isHighlighted(box, [subject])),
      );
      flaws.push(...missing.map((subject) => `${step}: ${subject} isn't drawn`));
    }
    expect(flaws).toEqual([]);
  },
);

test.each([
  ['wish', 'no-node', /kube-scheduler on cp-1: stopped/, /4 desired, 3 ready/],
  ['apiserver', 'shut', /kube-apiserver on cp-1: stopped/, /kubectl on workstation: no API/],
  ['etcd', 'fill', /etcd on cp-1: NOSPACE/, /kubectl on workstation: no writes/],
  ['scheduler', 'full', /worker-1: Insufficient cpu/, /CPU requests 2 of 2/],
  ['controllers', 'unnoticed', /kube-controller-manager on cp-1: stopped/, /API still says Ready/],
  ['rollouts', 'stuck', /ImagePull/, /2 of 4 updated, 3 ready/],
  ['kubelet', 'silent', /kubelet on worker-1: stopped/, /up, but marked not ready/],
  ['runtime', 'no-runtime', /containerd on worker-1: stopped/, /no runtime/],
  ['lifecycle', 'readiness', /shop: Running, not ready/, /no ready endpoints/],
  ['proxy', 'stale', /kube-proxy on worker-1: frozen/, /shop on worker-1: [\d., ]+stale/],
  ['names', 'stale', /kube-dns on worker-1: [\d., ]+stale/, /DNS lookup failed/],
  ['tunnel', 'closed', /firewall blocks port 10250/, /10250, Ready/],
  [
    'storage',
    'unreachable',
    /kubelet on worker-1: stopped|worker-1: NotReady/,
    /db-0: Terminating/,
  ],
  ['storage', 'unreachable', /worker-2: volume affinity/, /cache-\S+: Pending/],
  ['leases', 'cannot-renew', /kube-apiserver on cp-1: frozen/, /manager on cp-[23]: leader/],
  ['balancer', 'dark', /haproxy on lb: powered off/, /worker-1: NotReady/],
  ['stacked', 'member', /etcd on cp-2: stopped/, /kube-apiserver on cp-2: not ready/],
  ['external', 'two-members', /etcd-2: powered off/, /no quorum/],
  ['backup', 'one-alone', /etcd on cp-1: split off/, /quorum: 2 of 3/],
  ['build-stacked', 'two-members', /cp-2: powered off/, /no quorum/],
  ['build-external', 'members', /etcd on etcd-\d: leader/, /quorum: 3 of 3/],
  ['build-external', 'reset', /etcd on etcd-3: wiped, but still a member/, /quorum: 2 of 3/],
  ['certificates', 'expire', /kube-apiserver on cp-1: certificate expired/, /web-1: Running/],
  ['write-scheduler', 'filter', /worker-1: Ready, cordoned/, /careful.*3 desired, 3 ready/],
  ['write-operator', 'create', /Website/, /2 desired, 2 ready/],
])('the key moment of %s shows its cause and effect', async (lesson, step, cause, effect) => {
  const { highlight, view = 'architecture' } = chapters
    .find(({ id }) => id === lesson)!
    .steps.find(({ id }) => id === step)!;
  const summary = summarize(
    view,
    drawView(view, await sceneAfter(lesson, step), SIZES['1366×768'], highlight),
  );
  expect(summary).toMatch(cause);
  expect(summary).toMatch(effect);
});

test.each(['1366×768', '390×844', 'narrow figure'] as const)(
  'the state of each pod in a split brain is readable at %s',
  async (size) => {
    const { boxes } = drawView(
      'workloads',
      await sceneAfter('storage', 'force-delete'),
      SIZES[size],
    );
    const states = boxes
      .filter(({ kind }) => kind === 'pod')
      .flatMap(({ texts }) => texts.slice(1));
    expect(states.length).toBeGreaterThanOrEqual(5);
    if (size !== 'narrow figure') expect(states.map(({ text }) => text)).toContain('Terminating');
    // The narrowest figure has no room for the last two letters of one status.
    const cut = states.map(({ text }) => text).filter((text) => text.includes('…'));
    expect([...new Set(cut)]).toEqual(size === 'narrow figure' ? ['Terminati…'] : []);
  },
);

test('kube-scheduler doesn’t count a pod that waits for another scheduler', async () => {
  const scene = await sceneAfter('write-scheduler', 'filter');
  const textOf = (view: 'architecture' | 'workloads'): string =>
    drawView(view, scene, SIZES['1366×768'], [])
      .boxes.flatMap(({ texts }) => texts.map(({ text }) => text))
      .join(' ');
  expect(textOf('workloads')).toMatch(/theirs\S* Pending/);
  expect(textOf('architecture')).toContain('kube-scheduler');
  expect(textOf('architecture')).not.toContain('Pending');
});

test('the scheduler chapter’s figure fits a laptop, and blames no program', async () => {
  const scene = await sceneAfter('write-scheduler', 'filter');
  const { boxes, height } = drawView('workloads', scene, SIZES['1366×768']);
  expect.soft(height).toBeLessThanOrEqual(SIZES['1366×768'].height);
  expect(boxes.filter(({ target }) => target?.type === 'program')).toEqual([]);
});

test('a split brain fits a laptop’s screen, and each NFS claim names its pod', async () => {
  const scene = await sceneAfter('storage', 'force-delete');
  const textsAt = (size: keyof typeof SIZES): string[] => {
    const { boxes, height } = drawView('workloads', scene, SIZES[size]);
    expect.soft(height).toBeLessThanOrEqual(SIZES[size].height);
    return boxes.flatMap(({ texts }) => texts.map(({ text }) => text));
  };
  expect(textsAt('1366×768')).toContain('PVC data-db-1 · used by db-1');
  expect(textsAt('390×844')).toContain('db-1 → data-db-1');
});
