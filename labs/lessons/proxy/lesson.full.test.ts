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
    what: 'a Service from a manifest',
    step: 'service',
    runs: [
      ...type(
        DEPLOY_SHOP,
        `printf '${SERVICE_YAML}' > s.yaml`,
        'kubectl apply -f s.yaml; sleep 2',
        SAVE_IP,
        'ssh worker-1 curl $ip',
      ),
    ],
  },
  {
    what: 'freezing kube-proxy by signal number',
    step: 'frozen',
    runs: type(
      DEPLOY_SHOP,
      EXPOSE_SHOP,
      SAVE_IP,
      'ssh worker-1 pkill -19 kube-proxy; ssh worker-1 curl $ip',
    ),
  },
  {
    what: 'deleting the kube-proxy pods',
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
    what: 'the workstation’s own rules',
    step: 'rules',
    runs: type(DEPLOY_SHOP, EXPOSE_SHOP, 'iptables-save -t nat', 'kubectl get endpointslices'),
  },
  {
    what: 'a request to the worker’s own website',
    step: 'service',
    runs: type(DEPLOY_SHOP, EXPOSE_SHOP, 'ssh worker-1 curl localhost'),
  },
  {
    what: 'a request from the worker whose kube-proxy isn’t frozen',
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
    what: 'a request that fails on a name the node can’t resolve',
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
    what: 'replacing the pods while kube-proxy is frozen',
    step: 'frozen',
    runs: type(
      DEPLOY_SHOP,
      EXPOSE_SHOP,
      'ssh worker-1 pkill -STOP kube-proxy',
      'kubectl delete pods -l app=shop; sleep 10',
    ),
  },
  {
    what: 'never saving the ClusterIP in `$ip`',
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
