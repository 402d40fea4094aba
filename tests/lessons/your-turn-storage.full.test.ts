import { testAttempts } from './your-turn.ts';

const FIND = 'pv=$(kubectl get pv -o name)';
const APPLY = 'kubectl apply -f db.yaml';
const CLAIM =
  "sed -e 's/cache-data/data-db-0/' claim.yaml > old.yaml; " +
  "printf '  storageClassName: nfs\\n  volumeName: %s\\n' ${pv#*/} >> old.yaml; " +
  'kubectl apply -f old.yaml';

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
]);
