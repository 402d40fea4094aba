import { expect, test } from 'vitest';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { openLab, testMistakes } from '../../../tests/lessons/step-cases.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';

testMistakes(lesson, [
  { step: 'name', command: 'kubectl run tools --image=busybox', advice: '`-- sleep infinity`' },
]);

testKeyMoment(lesson, {
  step: 'stale',
  cause: /kube-dns on worker-1: [\d., ]+stale/,
  effect: /DNS lookup failed/,
});

sampled(test)(
  'a reader who checks the node first, and whose pods are evicted, can finish',
  async () => {
    const { run } = await openLab(lesson);
    const { steps } = lesson.words;
    const { tasks = [] } = steps.find(({ id }) => id === 'plugin')!;
    const [rename = '', request = '', inspect = '', restore = ''] = tasks.map((one) => one.command);
    const slowly = [rename, 'sleep 180', inspect, 'sleep 180', request];
    expect(run('plugin', ...steps[0]!.solution, ...slowly)).toContain('`tools` is gone');
    const create = 'sleep 60; kubectl run tools --image=busybox -- sleep infinity; sleep 10';
    expect(run('plugin', restore, create, request.replace('worker-1', 'Running'))).toBe('passed');
  },
);

sampled(test)(
  'only the kube-proxy on the client’s node counts, and only its latest freeze',
  async () => {
    const { run } = await openLab(lesson);

    const setUp = lesson.words.steps[0]!.solution;
    const node = "$(kubectl get pod tools -o jsonpath='{.spec.nodeName}')";
    const other = `$(kubectl get nodes -o name | grep worker | grep -v ${node} | cut -d/ -f2)`;
    const signal = (host: string, name: string): string => `ssh ${host} pkill -${name} kube-proxy`;
    expect(run('stale', ...setUp, signal(other, 'STOP'))).toContain('That’s another node');
    const again = ['STOP', 'CONT', 'STOP'].map((name) => signal(node, name));
    expect(run('awake', signal(other, 'CONT'), ...again)).toContain('has opened again');
  },
);
