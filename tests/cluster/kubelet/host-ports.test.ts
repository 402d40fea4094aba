import { expect, test } from 'vitest';
import { openPlayground } from './playground.ts';

test('a hostPort is reserved for one pod until that pod leaves the API', () => {
  const { run, type } = openPlayground();
  const port = { containerPort: 80, hostPort: 81 };
  run('first', { ports: [port], command: ['sleep', '999'] });
  run('second', { ports: [{ ...port, hostIP: '10.0.0.31' }] });
  run('udp', { ports: [{ ...port, protocol: 'UDP' }] });
  expect(type('sleep 4; kubectl get pod first second udp')).toMatch(/Running.*NodePorts.*Running/s);
  type('kubectl delete pod first --force');
  run('third', { ports: [port] });
  expect(type('sleep 4; kubectl get pod third')).toContain('Running');
});
