import { expect, test } from 'vitest';
import { openPlayground } from './playground.ts';

test('activeDeadlineSeconds fails a pod permanently, even across kubelet restarts', () => {
  const { run, type } = openPlayground();
  const deadline = { activeDeadlineSeconds: 20 };
  run('long', {}, deadline);
  run('stuck', { image: 'nope' }, deadline);
  run('short', { command: ['true'] }, { ...deadline, restartPolicy: 'Never' });
  const restart = 'ssh worker-1 systemctl restart kubelet';
  const columns = 'custom-columns=:.status.phase,:.status.reason,:..exitCode';
  const look = `kubectl get pod long stuck short -o ${columns}`;
  const over = /Failed +DeadlineExceeded +0\nFailed +DeadlineExceeded +137\nSucceeded +<none>/;
  expect(type(`sleep 12; ${restart}; ${look}`)).toContain('Running');
  expect(type(`sleep 12; ${look}`)).toMatch(over);
  expect(type(`${restart}; sleep 20; ${look}`)).toMatch(over);
  expect(type('kubectl delete pod long --timeout=5s; echo $?')).toMatch(/^0$/m);
});
