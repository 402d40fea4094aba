import { testAttempts } from '../../../tests/lessons/test-attempts.ts';
import { lesson } from './lesson.ts';

const ONE_AT_A_TIME =
  '{"spec":{"minReadySeconds":4,"strategy":{"rollingUpdate":{"maxSurge":0,"maxUnavailable":1}}}}';

testAttempts(lesson, [
  {
    what: 'a rollback, which passes through one in four',
    lines: [
      'kubectl scale deployment shop --replicas=4',
      `kubectl patch deployment shop -p '${ONE_AT_A_TIME}'`,
      'kubectl set image deployment/shop nginx=nginx:1.28; kubectl rollout status deployment shop',
      'kubectl rollout undo deployment shop; sleep 10',
    ],
    refusal: 'No pod runs',
  },
  {
    what: 'a second Deployment, at twice the scale',
    lines: [
      'kubectl scale deployment shop --replicas=6',
      'kubectl create deployment next --image=nginx:1.28 --replicas=2; sleep 15',
      'kubectl label pods -l app=next app=shop --overwrite',
    ],
  },
  {
    what: 'a rolling update, which passes through one in four',
    lines: ['kubectl set image deployment/shop nginx=nginx:1.28'],
    refusal: 'moves all the traffic',
  },
  {
    what: 'a canary that the selector misses',
    lines: ['kubectl create deployment canary --image=nginx:1.28'],
    refusal: 'don’t match the selector',
  },
  {
    what: 'the wrong share of traffic',
    lines: [
      'kubectl scale deployment shop --replicas=1; sleep 5',
      'kubectl run next --image=nginx:1.28 -l app=shop',
    ],
    refusal: '1 in 2',
  },
]);
