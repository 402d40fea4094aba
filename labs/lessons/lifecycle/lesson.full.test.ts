import { createDeployment, patchPodSpec } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import { testNearMisses } from '../../../tests/lessons/step-cases.ts';
import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { lesson } from './lesson.ts';

testNearMisses(lesson, [
  {
    step: 'liveness',
    command: 'kubectl replace --force -f db-startup.yaml; sleep 60',
    advice: 'Start with `db.yaml`',
  },
  {
    step: 'diagnose',
    command: "sed '/resources:/,$d' report.yaml | kubectl apply -f -; sleep 20",
    advice: 'Give it a limit',
  },
  {
    step: 'terminate',
    command: 'kubectl delete pod shop; kubectl get endpointslices',
    advice: 'starts with the pod `shop` running',
  },
]);

const PAGE = '/usr/share/nginx/html/index.html';
const probeSite = (probes: object): string[] => [
  createDeployment('site'),
  `${patchPodSpec('site', { containers: [{ name: 'nginx', ...probes }] })}; sleep 8`,
  `kubectl exec deploy/site -- rm ${PAGE}`,
  ...Array.from({ length: 10 }, () => 'sleep 2'),
];
const often = { periodSeconds: 2 };

testAttempts(lesson, [
  {
    what: 'an exec probe',
    lines: probeSite({ livenessProbe: { ...often, exec: { command: ['cat', PAGE] } } }),
  },
  {
    what: 'a readiness probe',
    lines: probeSite({ readinessProbe: { ...often, httpGet: { port: 80 } } }),
    refusal: 'doesn’t repair',
  },
  {
    what: 'a TCP probe',
    lines: probeSite({ livenessProbe: { ...often, tcpSocket: { port: 80 } } }),
    refusal: 'No probe has restarted',
  },
  {
    what: 'a probe that always fails',
    lines: probeSite({ livenessProbe: { ...often, httpGet: { port: 8080 } } }),
    refusal: 'has to stay up',
  },
]);

testKeyMoment(lesson, {
  step: 'readiness',
  cause: /shop: Running, not ready/,
  effect: /no ready endpoints/,
});
