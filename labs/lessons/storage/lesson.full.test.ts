import { expect, test } from 'vitest';
import { drawView } from '../../../src/diagram/index.ts';
import { sceneAfter } from '../../../src/figures/scenes/scenes.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { openLab } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt } from '../../../tests/lessons/your-turn.ts';
import { SIZES } from '../../../tests/site/diagram/sizes.ts';
import { shell } from '../../../tests/observers/observed-lab.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playUpTo } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';

const FIND = 'pv=$(kubectl get pv -o name)';
const APPLY = 'kubectl apply -f db.yaml';
const CLAIM =
  "sed -e 's/cache-data/data-db-0/' claim.yaml > old.yaml; " +
  "printf '  storageClassName: nfs\\n  volumeName: %s\\n' ${pv#*/} >> old.yaml; " +
  'kubectl apply -f old.yaml';
const RESERVE = `-p '{"spec":{"claimRef":{"uid":null}}}'`;
/** Repeats the previous step, which leaves a second retained volume, `$pv`, without any keys. */
const RETAIN_EMPTY = [
  `${APPLY}; kubectl rollout status sts db`,
  "pv=$(kubectl get pvc data-db-0 -o jsonpath='{.spec.volumeName}')",
  `kubectl patch pv $pv -p '{"spec":{"persistentVolumeReclaimPolicy":"Retain"}}'`,
  'kubectl delete sts db; kubectl delete pvc -l app=db; sleep 5',
];

testAttempts(lesson, [
  {
    what: 'clearing claimRef, and a claim that names the volume',
    lines: [FIND, `kubectl patch $pv -p '{"spec":{"claimRef":null}}'`, CLAIM, APPLY],
  },
  {
    what: 'only applying the manifest',
    lines: [APPLY],
    refusal: 'new, empty volume',
    needsCleanup: true,
  },
  {
    what: 'a claim that names the volume while it’s still Released',
    lines: [FIND, CLAIM, APPLY],
    refusal: 'isn’t bound',
  },
  {
    what: 'restoring a retained volume that is empty',
    lines: [...RETAIN_EMPTY, `kubectl patch pv $pv ${RESERVE}`, APPLY],
    refusal: 'has no `orders` key',
    needsCleanup: true,
  },
  {
    what: 'deleting the volume with the data, and reserving an empty one',
    lines: [FIND, 'kubectl delete $pv', ...RETAIN_EMPTY, `kubectl patch pv $pv ${RESERVE}`],
    refusal: 'No PersistentVolume holds',
    needsCleanup: true,
  },
]);

test('step "force-delete", opened by its link, passes once the node is powered off', async () => {
  const session = await openSession({ lesson });
  playUpTo(session, 'force-delete', () => undefined);
  const force = 'kubectl delete pod db-0 --force; sleep 15';
  expect(attempt(session, 'force-delete', [force])).toContain('Take an order number');
  expect(shell(session, 'kubectl exec db-0 -- redis-cli incr orders')).toEqual(['3']);
  const powerOff = { kind: 'power-off', machine: 'worker-1' } as const;
  const order = 'kubectl exec db-0 -- redis-cli incr orders';
  expect(attempt(session, 'force-delete', [order])).toContain('Ask the old one');
  expect(attempt(session, 'force-delete', [powerOff])).toBeUndefined();
});

testKeyMoment(lesson, {
  step: 'unreachable',
  cause: /kubelet on worker-1: stopped|worker-1: NotReady/,
  effect: /db-0: Terminating/,
});
testKeyMoment(lesson, {
  step: 'unreachable',
  cause: /worker-2: volume affinity/,
  effect: /cache-\S+: Pending/,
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

sampled(test)('skipping the outage, or reading another key, doesn’t pass', async () => {
  const { run } = await openLab(lesson);

  const redis = 'kubectl exec deploy/cache -- redis-cli';
  expect(run('claim', 'kubectl apply -f claim.yaml -f cache.yaml; sleep 20')).toContain(
    'already done its job',
  );
  const late = 'kubectl scale deploy lab-provisioner -n kube-system --replicas=0';
  expect(run('claim', late, 'kubectl describe pvc')).toContain('already done its job');
  const replace = 'kubectl delete pod -l app=cache; sleep 10';
  expect(run('outlive', `${redis} set a 1`, replace, `${redis} get typo`)).toContain(
    'found nothing',
  );
});
