import { expect, test } from 'vitest';
import { MANIFESTS } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { testNearMisses } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { startTask } from '../../../tests/lessons/your-turn.ts';
import { lesson } from './lesson.ts';

testNearMisses(lesson, [
  { step: 'holder', command: 'kubectl get leases', advice: 'Add `-n kube-system`' },
  {
    // The first step has already listed the Leases, which mustn't count.
    step: 'two-elections',
    command: 'ssh cp-1 etcdctl move-leader 74538ef5dc383e39',
    advice: 'Check who holds',
  },
  {
    step: 'holder-off',
    poweredOff: ['cp-1'],
    command: 'sleep 25; kubectl get lease -A',
    advice: '`cp-1` did not hold',
  },
]);

const setFlags = (nodes: string, ...flags: string[]): string =>
  `for n in ${nodes}; do ssh cp-$n "sed -i 's/--leader-elect=true/` +
  flags.map((flag) => `--leader-elect${flag}`).join('\\n    - ') +
  `/' ${MANIFESTS}/kube-controller-manager.yaml"; done; sleep 30`;
const FAST = ['-lease-duration=6s', '-renew-deadline=4s', '-retry-period=1s'];

test('your turn: other timings pass once the retry period fits in the Lease too', async () => {
  const run = await startTask(lesson);
  const tight = setFlags('1 2 3', '=true', '-lease-duration=6s', '-renew-deadline=4s');
  expect(run(tight)).toContain('Two leaders could overlap');
  expect(run(setFlags('1 2 3', '-retry-period=1s500ms'))).toBe('passed');
});

testAttempts(lesson, [
  { what: 'changing only the leader', lines: [setFlags('1', ...FAST)], refusal: '`cp-2`, `cp-3`' },
  {
    what: 'a Lease that is shorter than the renew deadline',
    lines: [setFlags('1 2 3', '-lease-duration=8s')],
    refusal: 'read its log',
  },
  {
    what: 'turning leader election off',
    lines: [setFlags('1 2 3', '=false', ...FAST)],
    refusal: 'turned off',
  },
]);

testKeyMoment(lesson, {
  step: 'cannot-renew',
  cause: /kube-apiserver on cp-1: frozen/,
  effect: /manager on cp-[23]: leader/,
});
