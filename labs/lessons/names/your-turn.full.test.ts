import { expect, test } from 'vitest';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { startTask } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

const REQUEST = 'kubectl exec -n billing client -- wget -qO- http://shop/';
const SEARCH = '{"spec":{"dnsConfig":{"searches":["default.svc.cluster.local"]}}}';

sampled(test)('a failure that the pod’s shell hides doesn’t pass the task', async () => {
  const run = await startTask(lesson);
  expect(run(`${REQUEST} &`)).toContain('`http://shop/` failed');
  const hidden = "kubectl exec -n billing client -- sh -c 'wget -qO- http://shop/ || true'";
  expect(run(hidden)).toContain('by itself');
});

testAttempts(lesson, [
  {
    what: 'an alias with a misspelled target',
    lines: [
      REQUEST,
      'kubectl create service externalname shop -n billing ' +
        '--external-name=shpo.default.svc.cluster.local',
      REQUEST,
    ],
    refusal: 'caches answers',
  },
  {
    what: 'an alias for a short name',
    lines: [
      REQUEST,
      'kubectl create service externalname shop -n billing --external-name=shop.default',
      REQUEST,
    ],
    refusal: 'fully qualified',
  },
  {
    what: 'an extra search domain',
    lines: [
      'kubectl delete pod client -n billing',
      `kubectl run client -n billing --image=busybox --overrides='${SEARCH}' -- sleep infinity`,
      'sleep 10',
      `${REQUEST} | grep title`,
    ],
  },
  {
    what: 'a second `shop` Service in the client’s namespace',
    lines: ['kubectl run shop -n billing --image=nginx --port=80 --expose; sleep 10', REQUEST],
    refusal: 'only matches pods in its own namespace',
  },
  {
    what: 'a hidden failure, then another URL',
    lines: [
      REQUEST,
      `${REQUEST} | head`,
      `${REQUEST} || true`,
      REQUEST.replace('shop', 'shop.default'),
    ],
    refusal: 'URL can’t change',
  },
]);
