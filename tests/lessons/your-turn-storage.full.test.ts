import { expect, test } from 'vitest';
import { openSession } from '../../labs/host/open-session.ts';
import { playUpTo } from '../../labs/host/steps/play-step.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { shell } from '../topology/observed-lab.ts';
import { attempt, testAttempts } from './your-turn.ts';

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

testAttempts('storage', [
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

test('storage: the force-delete step, from its link and with the node off', async () => {
  const session = await openSession({ lesson: findLesson('storage')! });
  playUpTo(session, 'force-delete', () => undefined);
  const force = 'kubectl delete pod db-0 --force; sleep 15';
  expect(attempt(session, 'force-delete', [force])).toContain('List the containers');
  expect(shell(session, 'kubectl exec db-0 -- redis-cli incr orders')).toEqual(['3']);
  const powerOff = { kind: 'power-off', machine: 'worker-1' } as const;
  expect(attempt(session, 'force-delete', [powerOff])).toBeUndefined();
});
