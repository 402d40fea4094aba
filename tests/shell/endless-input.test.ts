import { expect, test } from 'vitest';
import { openPlayground } from '../cluster/kubelet/playground.ts';

const { run, type } = openPlayground();

test.each([
  ['tail', 'tail /dev/zero', '1Gi'],
  ['grep', 'grep x /dev/zero', '4Mi'],
  ['awk', 'awk 1 /dev/zero', '4Mi'],
  ['read', 'read a < /dev/zero', '4Mi'],
  ['xargs', 'xargs < /dev/zero', '4Mi'],
  ['substitution', 'a=$(yes 0123456789)', '4Mi'],
])('%s with endless input hits the container’s memory limit', (name, line, memory) => {
  const resources = { limits: { memory } };
  run(name, { command: ['sh', '-c', line], resources }, { restartPolicy: 'Never' });
  expect(type(`sleep 5; kubectl get pod ${name}`)).toContain('OOMKilled');
});

test.each(['sort', 'bash', 'jq -R .'])(
  'without a memory limit, %s is killed with an explanation',
  (line) => {
    expect(type(`${line} < /dev/zero; echo $?`)).toMatch(/out of memory: .* this lab.*137/s);
  },
);

test('output without a newline still reaches the container log', () => {
  run('long', { command: ['sh', '-c', 'head -c 65536 /dev/zero; sleep 99'] });
  expect(type('sleep 4; kubectl logs long | wc -c')).toContain('65536');
});

test('tail -f /dev/null never exits', () => {
  expect(type('timeout 3 tail -f /dev/null; echo $?')).toContain('124');
});

test('endless output to a file stops when the disk is full', () => {
  expect(type('timeout 60 cat /dev/zero > f; rm f')).toContain('No space left on device');
});
