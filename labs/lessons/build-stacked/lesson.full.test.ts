import { expect, test } from 'vitest';
import { followText } from '../../../tests/lessons/chapter-reader.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { explainUnpassedStep } from '../../../tests/lessons/selected-lessons.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { attempt } from '../../../tests/lessons/your-turn.ts';
import { sampled } from '../../../tests/sampling.ts';
import { openSession } from '../../host/open-session.ts';
import { playStep, playUpTo } from '../../host/steps/play-step.ts';
import { install, join } from './commands.ts';
import { lesson } from './lesson.ts';

const addWorker = [install('worker-2'), ...join('worker-2')];
const selector = '--field-selector type=bootstrap.kubernetes.io/token';

testAttempts(lesson, [
  {
    what: 'a worker without kubectl',
    lines: [
      "ssh worker-2 'apt-get update && apt-get install -y kubelet kubeadm'",
      ...join('worker-2'),
      `kubectl -n kube-system delete secret ${selector}`,
    ],
  },
  {
    what: 'deleting the tokens as Secrets',
    lines: [...addWorker, `kubectl -n kube-system delete secret ${selector}`],
  },
  {
    what: 'deleting only the token that was used',
    lines: [...addWorker, 'ssh cp-1 kubeadm token delete $(echo $join | cut -d" " -f5)'],
    refusal: 'the cluster still has',
  },
]);

sampled(test)(
  'Solve recovers from a wrong init, a join in the wrong role and a failed join',
  async () => {
    const session = await openSession({ lesson });
    playUpTo(session, 'init', () => undefined);
    expect(attempt(session, 'init', ['ssh cp-1 kubeadm init'])).toContain(
      '--control-plane-endpoint',
    );
    for (const id of ['init', 'network']) playStep(session, id);
    const asWorker = 'ssh cp-2 $(ssh cp-1 kubeadm token create --print-join-command)';
    expect(attempt(session, 'second', [asWorker])).toContain('joined as a worker');
    const unfinished = [
      'ssh cp-2 kubeadm reset -f; kubectl delete node cp-2',
      ...join('cp-2').slice(0, -1),
      'ssh cp-2 $join --control-plane --certificate-key $key ' +
        '--skip-phases etcd-join,kubelet-wait-bootstrap,control-plane-join,wait-control-plane',
    ];
    expect(attempt(session, 'second', unfinished)).toContain('hasn’t finished joining');
    playStep(session, 'second');
    expect(explainUnpassedStep(session, 'second')).toBe('');

    const runtime = 'ssh cp-2 systemctl stop containerd';
    expect(attempt(session, 'two-members', [runtime])).toContain('needs `cp-2` powered off');
    followText(session, [{ run: { command: 'ssh cp-2 poweroff; sleep 2' } }], 0);
    const shutdown = session.checkSteps().find(({ id }) => id === 'two-members');
    expect(shutdown).toMatchObject({
      why: expect.stringContaining('shutting down'),
      isWaiting: true,
    });

    // Three members aren't enough while both CoreDNS replicas are on the first node.
    const { solution } = lesson.words.steps.find(({ id }) => id === 'third')!;
    const restartAt = solution.findIndex((line) => String(line).includes('restart deployment'));
    const joining = ['sleep 60', ...solution.slice(0, restartAt)];
    expect(attempt(session, 'third', joining)).toContain('CoreDNS');
    expect(attempt(session, 'third', solution.slice(restartAt))).toBeUndefined();
  },
);

testKeyMoment(lesson, { step: 'two-members', cause: /cp-2: powered off/, effect: /no quorum/ });
