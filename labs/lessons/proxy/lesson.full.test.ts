import { CREATE_SHOP, DEPLOY_SHOP } from '../../../tests/lessons/commands.ts';
import { testKeyMoment } from '../../../tests/lessons/key-moment.ts';
import {
  testMistakes,
  testSolveAfter,
  testValidSolutions,
  testWrongSolutions,
  type,
} from '../../../tests/lessons/step-cases.ts';
import { lesson } from './lesson.ts';

const EXPOSE_SHOP = 'kubectl expose deployment shop --port=80; sleep 2';
const SAVE_IP = "ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')";
const SERVICE_YAML = [
  'apiVersion: v1',
  'kind: Service',
  'metadata: { name: shop }',
  'spec: { selector: { app: shop }, ports: [{ port: 80 }] }',
].join('\\n');

testValidSolutions(lesson, [
  {
    what: 'a Service from a file, and a visit from the other worker',
    step: 'service',
    runs: [
      ...type(
        DEPLOY_SHOP,
        `printf '${SERVICE_YAML}' > s.yaml`,
        'kubectl apply -f s.yaml; sleep 2',
        SAVE_IP,
        'ssh worker-2 curl $ip',
      ),
    ],
  },
  {
    what: 'a kube-proxy that is frozen on the other worker, by number',
    step: 'frozen',
    runs: type(
      DEPLOY_SHOP,
      EXPOSE_SHOP,
      SAVE_IP,
      'ssh worker-2 pkill -19 kube-proxy; ssh worker-2 curl $ip',
    ),
  },
  {
    what: 'a pod of kube-proxy that is deleted',
    step: 'awake',
    runs: type(
      DEPLOY_SHOP,
      EXPOSE_SHOP,
      SAVE_IP,
      'ssh worker-1 pkill -STOP kube-proxy',
      'kubectl delete pods -l app=shop; sleep 10',
      'ssh worker-1 curl -m 2 $ip || true',
      'kubectl delete pods -n kube-system -l k8s-app=kube-proxy; sleep 40',
      'ssh worker-1 curl -m 2 $ip',
    ),
  },
]);

testWrongSolutions(lesson, [
  {
    what: "a visit to the worker's own web site",
    step: 'service',
    runs: type(DEPLOY_SHOP, EXPOSE_SHOP, 'ssh worker-1 curl localhost'),
  },
  {
    what: 'a visit from the worker that is not frozen',
    step: 'frozen',
    runs: type(
      DEPLOY_SHOP,
      EXPOSE_SHOP,
      SAVE_IP,
      'ssh worker-1 pkill -STOP kube-proxy',
      'ssh worker-2 curl $ip',
    ),
  },
  {
    what: 'a mistyped address',
    step: 'stale',
    runs: [
      ...type(DEPLOY_SHOP, EXPOSE_SHOP, 'ssh worker-1 pkill -STOP kube-proxy'),
      ...type('kubectl delete pods -l app=shop; sleep 10'),
      { machine: 'workstation', command: 'ssh worker-1 curl -m 2 http://shop/', fails: 'curl:' },
    ],
  },
]);

testSolveAfter(lesson, [
  {
    what: 'copies that were replaced while it was frozen',
    step: 'frozen',
    runs: type(
      DEPLOY_SHOP,
      EXPOSE_SHOP,
      'ssh worker-1 pkill -STOP kube-proxy',
      'kubectl delete pods -l app=shop; sleep 10',
    ),
  },
  {
    what: 'an address that was never kept',
    step: 'frozen',
    runs: type(DEPLOY_SHOP, EXPOSE_SHOP),
  },
]);

testMistakes(lesson, [
  {
    step: 'service',
    command: `${CREATE_SHOP}; kubectl expose deploy shop --port=8080`,
    advice: 'targets port 8080',
  },
]);

testKeyMoment(lesson, {
  step: 'stale',
  cause: /kube-proxy on worker-1: frozen/,
  effect: /shop on worker-1: [\d., ]+stale/,
});
