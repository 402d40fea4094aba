import { expect, test } from 'vitest';
import { CREATE_WITH_TYPO, DEPLOY_SHOP, TYPO_ADVICE } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
  fail,
  on,
  openLab,
  testMistakes,
  testValidSolutions,
  testWrongSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { sampled } from '../../../tests/sampling.ts';
import { lesson } from './lesson.ts';
import { readPageSource } from '../../../src/curriculum/page-files.ts';

testValidSolutions(lesson, [
  {
    what: 'dropping all traffic from cp-1, then flushing the rules',
    step: 'closed',
    runs: [
      ...on('worker-1', 'iptables -I INPUT -s cp-1 -j DROP'),
      fail('kubectl logs web-1', 'i/o timeout'),
      ...type('sleep 30; kubectl get nodes'),
      ...on('worker-1', 'iptables -F'),
    ],
  },
  {
    what: 'a port-forward to the Deployment, then a rollout restart',
    step: 'lost',
    runs: [
      ...type(
        DEPLOY_SHOP,
        'kubectl port-forward deployment/shop 9000:80 & sleep 1',
        'curl 127.0.0.1:9000',
        'kubectl rollout restart deployment shop; sleep 10',
      ),
      fail('curl 127.0.0.1:9000', 'Empty reply'),
    ],
  },
]);

testWrongSolutions(lesson, [
  {
    what: '`kubectl logs` failing because the kubelet is stopped',
    step: 'closed',
    runs: [
      ...type('ssh worker-1 systemctl stop kubelet', 'curl worker-1'),
      fail('kubectl logs web-1', 'connection refused'),
    ],
  },
  {
    what: 'a request to the node instead of the forwarded port',
    step: 'forward',
    runs: type(
      DEPLOY_SHOP,
      'kubectl port-forward deployment/shop 9000:80 & sleep 1',
      'curl worker-1',
    ),
  },
]);

testMistakes(lesson, [{ step: 'forward', command: CREATE_WITH_TYPO, advice: TYPO_ADVICE }]);

testKeyMoment(lesson, {
  step: 'closed',
  isRepaired: true,
  cause: /firewall blocks port 10250/,
  effect: /10250, Ready/,
});

sampled(test)(
  'a bare `ls` finds the log, and a reopened port doesn’t count as blocked',
  async () => {
    const { run } = await openLab(lesson);

    const list = "ssh worker-1 'cd /var/log/pods; ls'";
    expect(run('fetch', 'curl worker-1', 'kubectl logs web-1', list)).toBe('passed');
    const block = 'ssh worker-1 iptables -A INPUT -p tcp --dport 10250 -j DROP';
    const late = `${block.replace('-A', '-D')}; sleep 30; kubectl get nodes`;
    expect(run('closed', block, 'kubectl logs web-1', late)).toContain('has opened again');
  },
);

test('the chapter mentions flushing the firewall only to warn against it', () => {
  const text = readPageSource('tunnel') + JSON.stringify(lesson.words);
  expect(text).not.toMatch(/(?<!Don't start over with `)iptables (-F|--flush)/);
});
