import { expect, test } from 'vitest';
import { GET_NODES, MANIFESTS } from '../../../tests/lessons/commands.ts';
import { openLab } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

sampled(test)('powering off the standby load balancer doesn’t count as a failover', async () => {
  const { run } = await openLab(lesson);
  expect(run('taken-over', { kind: 'power-off', machine: 'lb-2' }, GET_NODES)).toContain(
    'the standby',
  );
});

test('any command that shows the virtual IP on its host finds it', async () => {
  const { run } = await openLab(lesson);
  expect(run('holder', 'ssh lb-2 hostname -I')).not.toBe('passed');
  expect(run('holder', 'ssh lb-1 hostname -I')).toBe('passed');
});

const dropBackend = (n: number): string =>
  `ssh lb-${n} "sed -i /cp-3/d /etc/haproxy/haproxy.cfg; systemctl restart haproxy"`;

testAttempts(lesson, [
  {
    what: 'a backend weight of zero',
    lines: [1, 2].map(
      (n) =>
        `ssh lb-${n} "sed -i '/cp-3/s/check/check weight 0/' /etc/haproxy/haproxy.cfg; ` +
        'systemctl reload haproxy"',
    ),
  },
  { what: 'deleting the backend', lines: [dropBackend(2), dropBackend(1)] },
  {
    what: 'changing only the active load balancer',
    lines: [dropBackend(1)],
    refusal: 'a failover',
  },
  {
    what: 'stopping the API server',
    lines: [`ssh cp-3 mv ${MANIFESTS}/kube-apiserver.yaml /root/`],
    refusal: 'have to stay running',
  },
]);
