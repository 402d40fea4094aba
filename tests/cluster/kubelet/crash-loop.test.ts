import { expect, test } from 'vitest';
import { openPlayground } from './playground.ts';

test('each crash shows as an error before it shows as a back-off', () => {
  const { run, type } = openPlayground();
  run('crash', { command: ['sh', '-c', 'sleep 2; false'] });
  const seen = type('timeout 60 kubectl get pod crash -w').match(/Running|Error|Crash\w+/g)!;
  expect(seen.join(' ')).toMatch(/^Running Error( Running Error CrashLoopBackOff){2}/);
});
