import { expect, test } from 'vitest';
import { run } from '../../../tests/host/records/terminal.ts';
import { openAt } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { playStep } from '../../host/steps/play-step.ts';
import { lesson } from './lesson.ts';
import { words } from './steps.ts';

const [budget, ...procedure] = words.steps.at(-1)!.solution.map(String);
const withoutDrain = procedure.filter((line) => !line.includes('drain'));
const moveFirst =
  'kubectl cordon worker-2; kubectl rollout restart deploy/shop; ' +
  'kubectl rollout status deploy/shop';

testAttempts(lesson, [
  { what: 'moving the pods with a rollout', lines: [moveFirst, ...procedure] },
  { what: 'a plain drain', lines: procedure, refusal: 'requests failed', needsCleanup: true },
  {
    what: 'a second attempt after a plain drain',
    lines: [...procedure, 'bash retry.sh', budget!, ...procedure],
  },
  { what: 'skipping the drain', lines: withoutDrain, refusal: 'while the node is drained' },
  {
    what: 'stopping the traffic',
    lines: ['systemctl stop traffic', ...procedure, 'systemctl start traffic'],
    refusal: 'stopped for a while',
  },
]);

test('the plan prints the command that the next step asks for', async () => {
  const session = await openAt(lesson, 'plan');
  const outputs = words.steps[0]!.solution.map((line) => run(session, String(line)));
  expect(outputs.at(-1)).toContain('kubeadm upgrade apply v1.36.3');
});

sampled(test)('a drain that fails isn’t ticked off', async () => {
  const session = await openAt(lesson, 'control-plane');
  playStep(session, 'control-plane');
  expect(attempt(session, 'kubelets', ['kubectl drain cp-1'])).toContain('The drain stopped');
  expect(attempt(session, 'kubelets', ['kubectl drain cp-1 --ignore-daemonsets'])).toContain(
    'restart its kubelet',
  );
});
