import { expect, test } from 'vitest';
import { openPlayground } from './playground.ts';

test('resourceFieldRef rounds up, and uses the node’s value for an unset limit', () => {
  const { run, type } = openPlayground();
  const env = Object.entries({
    A: { resource: 'requests.cpu' },
    B: { resource: 'requests.cpu', divisor: '1m' },
    C: { resource: 'limits.cpu' },
    D: { resource: 'limits.memory' },
  }).map(([name, resourceFieldRef]) => ({ name, valueFrom: { resourceFieldRef } }));
  const resources = { requests: { cpu: '125m' }, limits: { memory: '64Mi' } };
  const resourceFieldRef = { containerName: 'c', resource: 'limits.memory', divisor: '1Mi' };
  const volumes = [{ name: 'v', downwardAPI: { items: [{ path: 'e', resourceFieldRef }] } }];
  run('told', { env, resources, volumeMounts: [{ name: 'v', mountPath: '/v' }] }, { volumes });
  const output = type("sleep 4; kubectl exec told -- sh -c 'echo $A $B $C $D $(cat /v/e)'");
  expect(output).toContain('1 125 2 67108864 64');
});
