import { expect, test } from 'vitest';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { openLab, testMistakes } from '../../../tests/lessons/step-cases.ts';
import { lesson } from './lesson.ts';

testMistakes(lesson, [
  { step: 'name', command: 'kubectl run tools --image=busybox', advice: '`-- sleep infinity`' },
]);

testKeyMoment(lesson, {
  step: 'stale',
  cause: /kube-dns on worker-1: [\d., ]+stale/,
  effect: /DNS lookup failed/,
});

test('only the kube-proxy on the client’s node counts, and only its latest freeze', async () => {
  const { run } = await openLab(lesson);

  const setUp = lesson.words.steps[0]!.solution;
  const node = "$(kubectl get pod tools -o jsonpath='{.spec.nodeName}')";
  const other = `$(kubectl get nodes -o name | grep worker | grep -v ${node} | cut -d/ -f2)`;
  const signal = (host: string, name: string): string => `ssh ${host} pkill -${name} kube-proxy`;
  expect(run('stale', ...setUp, signal(other, 'STOP'))).toContain('That’s another node');
  const again = ['STOP', 'CONT', 'STOP'].map((name) => signal(node, name));
  expect(run('awake', signal(other, 'CONT'), ...again)).toBe('Fix the cause.');
});
