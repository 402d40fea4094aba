import { expect, test } from 'vitest';
import { openAt } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt, startTask } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

const RESTART =
  'kubectl rollout restart deployment billing-webhook -n billing; ' +
  'kubectl rollout status deployment billing-webhook -n billing --timeout=1m; sleep 2';
const CREATE = 'kubectl run mine --image=nginx';

function set(field: string, value: unknown): string {
  const patch = JSON.stringify([{ op: 'add', path: `/webhooks/0/${field}`, value }]);
  return `kubectl patch mutatingwebhookconfiguration billing --type=json -p '${patch}'`;
}

function select(operator: 'In' | 'NotIn', ...values: string[]): string {
  const key = 'kubernetes.io/metadata.name';
  return set('namespaceSelector', { matchExpressions: [{ key, operator, values }] });
}

testAttempts(lesson, [
  {
    what: 'correcting the manifest, and waiting for the ReplicaSet to retry',
    lines: [
      "sed -i 's/billing-system/billing/' billing.yaml; kubectl apply -f billing.yaml",
      'kubectl rollout status deployment billing-webhook -n billing; sleep 2',
      CREATE,
    ],
  },
  {
    what: 'deleting the configuration, and labelling a pod by hand',
    lines: ['kubectl delete mutatingwebhookconfiguration billing', `${CREATE} -l cost-center=a`],
    refusal: 'isn’t registered',
    needsCleanup: true,
  },
]);

test('your turn: each shortcut is refused, until the webhook is safe and enforced', async () => {
  const type = await startTask(lesson);
  expect(type(set('failurePolicy', 'Ignore'), RESTART, CREATE)).toContain('Finish with `Fail`');
  expect(type(set('failurePolicy', 'Fail'))).toContain('block its own pods again');
  expect(type(select('In', 'default'))).toContain('wouldn’t cover a new namespace');
  expect(type(select('NotIn', 'default', 'billing'))).toContain('no longer covers `default`');
  expect(type(select('NotIn', 'billing'))).toContain('`kube-system`');
  expect(type(select('NotIn', 'billing', 'kube-system'))).toContain('Keep `policy` excluded');
  const optIn = set('objectSelector', { matchLabels: { billed: 'yes' } });
  const safe = select('NotIn', 'billing', 'kube-system', 'policy');
  expect(type(optIn, safe)).toContain('`objectSelector`');
  expect(type(set('rules/0/operations', ['DELETE']), set('objectSelector', {}))).toContain('rules');
  expect(type(set('rules/0/operations', ['CREATE']))).toBe('passed');
});

sampled(test)('an early look at the labels doesn’t tick off the repair', async () => {
  const session = await openAt(lesson, 'recover');
  attempt(session, 'recover', [
    'kubectl apply -f policy/validating.yaml',
    'kubectl get pods --show-labels',
  ]);
  expect(session.checkSteps().find(({ id }) => id === 'recover')?.tasksDone).toBe(0);
});
