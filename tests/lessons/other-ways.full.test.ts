import { expect, test } from 'vitest';
import { SECOND } from '../../labs/cluster/kernel/index.ts';
import { openSession } from '../../labs/host/open-session.ts';
import { playStep, playUpTo } from '../../labs/host/steps/play-step.ts';
import type { Session } from '../../labs/host/session.ts';
import { findLesson } from '../../labs/lessons/index.ts';
import { followText } from './chapter-reader.ts';
import type { RunTag } from './chapter-text.ts';

/** Commands that differ from a step's printed solution. */
interface Way {
  readonly what: string;
  readonly lesson: string;
  readonly step: string;
  readonly runs: readonly RunTag[];
}

const on = (machine: string, ...commands: string[]): RunTag[] =>
  commands.map((command) => ({ machine, command }));
const type = (...commands: string[]): RunTag[] => on('workstation', ...commands);
const fail = (command: string, fails: string): RunTag => ({
  machine: 'workstation',
  command,
  fails,
});

const gone = (part: string): string =>
  `ssh cp-1 mv /etc/kubernetes/manifests/kube-${part}.yaml /root/; sleep 5`;
const stopSite = "ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'";
const shop = 'kubectl create deployment shop --image=nginx --replicas=3; sleep 5';
const expose = 'kubectl expose deployment shop --port=80; sleep 2';
const address = "ip=$(kubectl get service shop -o jsonpath='{.spec.clusterIP}')";
const service = [
  'apiVersion: v1',
  'kind: Service',
  'metadata: { name: shop }',
  'spec: { selector: { app: shop }, ports: [{ port: 80 }] }',
].join('\\n');
const fill = findLesson('etcd')!.words.steps.find(({ id }) => id === 'fill')!.solution as string[];
const placed = 'spec: { nodeName: worker-1, containers: [{ name: p, image: nginx }] }';

const enough: readonly Way[] = [
  {
    what: 'a Deployment of another name, from a file, that gets more copies later',
    lesson: 'kubelet',
    step: 'pods',
    runs: type(
      'kubectl create deploy bakery --image=nginx --dry-run=client -o yaml > bakery.yaml',
      'kubectl apply -f bakery.yaml',
      'kubectl scale deployment bakery --replicas=4',
      'kubectl get po; sleep 5',
    ),
  },
  {
    what: 'a visit from the worker itself',
    lesson: 'kubelet',
    step: 'silent',
    runs: [
      ...on('worker-1', 'systemctl stop kubelet; sleep 60'),
      ...type('kubectl get nodes', 'ssh worker-1 curl localhost'),
    ],
  },
  {
    what: 'a stop and six minutes in one line',
    lesson: 'kubelet',
    step: 'given-up',
    runs: type('ssh worker-1 systemctl stop kubelet; sleep 380', 'curl worker-1'),
  },
  {
    what: 'a balancer that was shut down, and a visit by address',
    lesson: 'balancer',
    step: 'given-up',
    runs: type('ssh lb poweroff; sleep 380', 'curl 10.0.0.31'),
  },
  {
    what: 'a visit by address',
    lesson: 'runtime',
    step: 'no-runtime',
    runs: [...on('worker-1', 'systemctl stop containerd'), ...type('curl 10.0.0.31')],
  },
  {
    what: 'a web server that was stopped before, and so comes back later,',
    lesson: 'apiserver',
    step: 'shut',
    runs: [
      ...type(`${stopSite}; sleep 15`, `${stopSite}; sleep 30`, gone('apiserver')),
      fail(`${stopSite}; sleep 15; curl worker-1`, 'Failed to connect'),
      ...type('sleep 30; curl worker-1'),
    ],
  },
  {
    what: 'a line that creates the Deployment and then fails',
    lesson: 'wish',
    step: 'wish',
    runs: [fail(`${shop}; cat missing`, 'No such file'), ...type('sleep 5; kubectl get pods')],
  },
  {
    what: 'a list of all that there is',
    lesson: 'wish',
    step: 'wish',
    runs: type('kubectl create deploy shop --image nginx --replicas 3; sleep 5', 'kubectl get all'),
  },
  {
    what: 'a fourth copy that only a returning controller manager orders',
    lesson: 'wish',
    step: 'no-node',
    runs: type(
      shop,
      gone('scheduler'),
      gone('controller-manager'),
      'kubectl scale deploy/shop --replicas 4',
      'ssh cp-1 mv /root/kube-controller-manager.yaml /etc/kubernetes/manifests/; sleep 40',
      'kubectl get pod',
    ),
  },
  {
    what: 'a pod from a file that names its machine',
    lesson: 'scheduler',
    step: 'by-hand',
    runs: type(
      gone('scheduler'),
      `printf 'apiVersion: v1\\nkind: Pod\\nmetadata: { name: p }\\n${placed}\\n' > p.yaml`,
      'kubectl apply -f p.yaml; sleep 5',
      'kubectl get pods',
    ),
  },
  {
    what: 'a limit, which is a request as well',
    lesson: 'scheduler',
    step: 'full',
    runs: type(
      'kubectl create deployment big --image=nginx --replicas=5',
      'kubectl set resources deployment big --limits=cpu=1000m',
      'kubectl get pods',
    ),
  },
  {
    what: 'a Service from a file, and a visit from the other worker',
    lesson: 'proxy',
    step: 'service',
    runs: [
      ...type(
        shop,
        `printf '${service}' > s.yaml`,
        'kubectl apply -f s.yaml; sleep 2',
        address,
        'ssh worker-2 curl $ip',
      ),
    ],
  },
  {
    what: 'a kube-proxy that is frozen on the other worker, by number',
    lesson: 'proxy',
    step: 'frozen',
    runs: type(shop, expose, address, 'ssh worker-2 pkill -19 kube-proxy; ssh worker-2 curl $ip'),
  },
  {
    what: 'a pod of kube-proxy that is deleted',
    lesson: 'proxy',
    step: 'awake',
    runs: type(
      shop,
      expose,
      address,
      'ssh worker-1 pkill -STOP kube-proxy',
      'kubectl delete pods -l app=shop; sleep 10',
      'ssh worker-1 curl -m 2 $ip || true',
      'kubectl delete pods -n kube-system -l k8s-app=kube-proxy; sleep 40',
      'ssh worker-1 curl -m 2 $ip',
    ),
  },
  {
    what: 'a worker that takes nothing from the machine of the API server, and a command',
    lesson: 'tunnel',
    step: 'closed',
    runs: [
      ...on('worker-2', 'iptables -I INPUT -s cp-1 -j DROP'),
      fail('kubectl exec web-2 -- true', 'i/o timeout'),
      ...type('curl worker-2'),
    ],
  },
  {
    what: 'a forward to the Deployment, and copies that are replaced by a new version',
    lesson: 'tunnel',
    step: 'lost',
    runs: [
      ...type(
        shop,
        'kubectl port-forward deployment/shop 9000:80 & sleep 1',
        'curl 127.0.0.1:9000',
        'kubectl rollout restart deployment shop; sleep 10',
      ),
      fail('curl 127.0.0.1:9000', 'Empty reply'),
    ],
  },
];

const placedOn = (machine: string, image: string): string =>
  `kubectl run placed --image=${image} --overrides='{"spec":{"nodeName":"${machine}"}}'`;
const selector = '{"spec":{"nodeSelector":{"disk":"ssd"}}}';
const picky = `kubectl run picky --image=nginx --overrides='${selector}'`;

const tooLittle: readonly Way[] = [
  {
    what: 'a pod on a machine that is not there',
    lesson: 'scheduler',
    step: 'by-hand',
    runs: type(gone('scheduler'), `${placedOn('worker1', 'nginx')}; sleep 5; kubectl get pods`),
  },
  {
    what: 'a pod whose image is not there',
    lesson: 'scheduler',
    step: 'by-hand',
    runs: type(gone('scheduler'), `${placedOn('worker-1', 'ngnix')}; sleep 5; kubectl get pods`),
  },
  {
    what: 'a label that is misspelt',
    lesson: 'scheduler',
    step: 'picky',
    runs: type(picky, 'kubectl label node worker-2 disc=ssd; sleep 5; kubectl get pods'),
  },
  {
    what: 'copies that all have room',
    lesson: 'scheduler',
    step: 'full',
    runs: type(
      'kubectl create deployment big --image=nginx --replicas=3',
      'kubectl set resources deployment big --requests=cpu=1; sleep 9; kubectl get pods',
    ),
  },
  {
    what: 'a single copy',
    lesson: 'wish',
    step: 'wish',
    runs: type('kubectl create deployment shop --image=nginx; sleep 5; kubectl get pods'),
  },
  {
    what: 'an image that is not there',
    lesson: 'wish',
    step: 'wish',
    runs: type(
      'kubectl create deployment shop --image=ngnix --replicas=3; sleep 5; kubectl get pods',
    ),
  },
  {
    what: 'a machine whose silence was noticed while a line ran',
    lesson: 'controllers',
    step: 'unnoticed',
    runs: type(
      `ssh worker-1 poweroff || sleep 60; ${gone('controller-manager')}`,
      'sleep 300; kubectl get nodes',
    ),
  },
  {
    what: 'a kubelet that is stopped, and a log that fails for it',
    lesson: 'tunnel',
    step: 'closed',
    runs: [
      ...type('ssh worker-1 systemctl stop kubelet', 'curl worker-1'),
      fail('kubectl logs web-1', 'connection refused'),
    ],
  },
  {
    what: 'a visit to the machine in place of the forwarded port',
    lesson: 'tunnel',
    step: 'forward',
    runs: type(shop, 'kubectl port-forward deployment/shop 9000:80 & sleep 1', 'curl worker-1'),
  },
  {
    what: 'a ConfigMap',
    lesson: 'wish',
    step: 'wish',
    runs: type('kubectl create configmap shop', 'kubectl get pods'),
  },
  {
    what: 'a fourth copy that ran before',
    lesson: 'wish',
    step: 'no-node',
    runs: type(
      shop,
      'kubectl scale deployment shop --replicas=4; sleep 5',
      gone('scheduler'),
      'kubectl scale deployment shop --replicas=4; kubectl get pods',
    ),
  },
  {
    what: 'a Deployment that is deleted',
    lesson: 'wish',
    step: 'unnoticed',
    runs: type(shop, gone('controller-manager'), 'kubectl delete deploy shop; kubectl get pods'),
  },
  {
    what: 'half a processor',
    lesson: 'scheduler',
    step: 'full',
    runs: type(
      'kubectl create deployment big --image=nginx --replicas=5',
      'kubectl set resources deployment big --requests=cpu=500m; kubectl get pods',
    ),
  },
  {
    what: 'a node that was closed while nothing was created',
    lesson: 'scheduler',
    step: 'stays',
    runs: type('kubectl cordon worker-1; kubectl uncordon worker-1; kubectl get pods'),
  },
  {
    what: 'a Deployment that is deleted',
    lesson: 'controllers',
    step: 'replaced',
    runs: type(shop, 'kubectl delete deployment/shop; kubectl get pods'),
  },
  {
    what: 'a machine whose silence was noticed',
    lesson: 'controllers',
    step: 'unnoticed',
    runs: type(
      'ssh worker-1 poweroff || sleep 60; kubectl get nodes',
      gone('controller-manager'),
      'sleep 300; kubectl get nodes',
    ),
  },
  {
    what: 'a watch that ended before anything was created',
    lesson: 'apiserver',
    step: 'watch',
    runs: type('timeout 5 kubectl get configmaps --watch &', 'sleep 9', 'kubectl create cm menu'),
  },
  {
    what: 'a single copy',
    lesson: 'kubelet',
    step: 'pods',
    runs: type('kubectl create deployment shop --image=nginx; sleep 5; kubectl get pods'),
  },
  {
    what: 'a list of nodes before the silence was noticed',
    lesson: 'kubelet',
    step: 'silent',
    runs: type('ssh worker-1 systemctl stop kubelet', 'kubectl get nodes', 'curl http://worker-1/'),
  },
  {
    what: 'a visit to the machine that is well',
    lesson: 'kubelet',
    step: 'given-up',
    runs: type('ssh worker-1 systemctl stop kubelet', 'sleep 380', 'curl worker-2'),
  },
  {
    what: 'a visit after the runtime was back',
    lesson: 'runtime',
    step: 'no-runtime',
    runs: type(
      'ssh worker-1 systemctl stop containerd',
      'ssh worker-1 systemctl start containerd',
      'curl http://worker-1/',
    ),
  },
  {
    what: "a visit to the worker's own web site",
    lesson: 'proxy',
    step: 'service',
    runs: type(shop, expose, 'ssh worker-1 curl localhost'),
  },
  {
    what: 'a visit from the worker that is not frozen',
    lesson: 'proxy',
    step: 'frozen',
    runs: type(
      shop,
      expose,
      address,
      'ssh worker-1 pkill -STOP kube-proxy',
      'ssh worker-2 curl $ip',
    ),
  },
  {
    what: 'a mistyped address',
    lesson: 'proxy',
    step: 'stale',
    runs: [
      ...type(shop, expose, 'ssh worker-1 pkill -STOP kube-proxy'),
      ...type('kubectl delete pods -l app=shop; sleep 10'),
      { machine: 'workstation', command: 'ssh worker-1 curl -m 2 http://shop/', fails: 'curl:' },
    ],
  },
];

/** What a reader may have tried before using *Solve this step*. */
const before: readonly Way[] = [
  ...(
    [
      ['apiserver', 'shut'],
      ['balancer', 'given-up'],
      ['kubelet', 'silent'],
      ['kubelet', 'given-up'],
      ['runtime', 'restarted'],
      ['runtime', 'no-runtime'],
    ] as const
  ).map(([lesson, step]) => ({
    what: 'the end of the web site',
    lesson,
    step,
    runs: type('kubectl delete pod web-1 web-2; sleep 5'),
  })),
  {
    what: 'an alarm that was switched off too early',
    lesson: 'etcd',
    step: 'delete-object',
    runs: type(
      ...fill,
      'ssh cp-1 etcdctl alarm disarm',
      'kubectl create configmap after',
      'kubectl delete configmap diary',
    ),
  },
  {
    what: 'a small object that was there before',
    lesson: 'etcd',
    step: 'make-room',
    runs: type('kubectl create configmap after'),
  },
  {
    what: 'copies that a silent kubelet has kept on one side',
    lesson: 'kubelet',
    step: 'pods',
    runs: type(`ssh worker-1 systemctl stop kubelet; sleep 60; ${shop}`),
  },
  {
    what: 'four copies',
    lesson: 'wish',
    step: 'no-node',
    runs: type(shop, 'kubectl scale deployment shop --replicas=4'),
  },
  {
    what: 'copies that were there before the node was closed',
    lesson: 'scheduler',
    step: 'stays',
    runs: type('kubectl create deployment small --image=nginx', 'kubectl cordon worker-1'),
  },
  {
    what: 'a machine whose silence was noticed',
    lesson: 'controllers',
    step: 'unnoticed',
    runs: type('ssh worker-1 poweroff || sleep 60; kubectl get nodes'),
  },
  {
    what: 'copies that were replaced while it was frozen',
    lesson: 'proxy',
    step: 'frozen',
    runs: type(
      shop,
      expose,
      'ssh worker-1 pkill -STOP kube-proxy',
      'kubectl delete pods -l app=shop; sleep 10',
    ),
  },
  {
    what: 'an address that was never kept',
    lesson: 'proxy',
    step: 'frozen',
    runs: type(shop, expose),
  },
];

async function sessionAfter({ lesson: id, step, runs }: Way): Promise<Session> {
  const lesson = findLesson(id)!;
  const ids = lesson.words.steps.map((one) => one.id);
  const session = await openSession({ lesson, passed: ids.slice(0, ids.indexOf(step)) });
  const actions = runs.map((run) => ({ run }));
  expect(followText(session, actions, 0)).toEqual([]);
  return session;
}

const stateOf = (session: Session, step: string): string | undefined =>
  session.checkSteps().find(({ id }) => id === step)?.state;

test.each(enough)('$what is enough for $lesson/$step', async (way) => {
  expect(stateOf(await sessionAfter(way), way.step)).toBe('passed');
});

test.each(tooLittle)('$what is not enough for $lesson/$step', async (way) => {
  expect(stateOf(await sessionAfter(way), way.step)).toBe('current');
});

test.each(before)('after $what, $lesson/$step can still be solved', async (way) => {
  const session = await sessionAfter(way);
  expect(stateOf(session, way.step)).toBe('current');
  playStep(session, way.step);
  expect(stateOf(session, way.step)).toBe('passed');
});

test('backup/forgotten can be solved after a kubelet has killed the forgotten pod', async () => {
  const session = await openSession({ lesson: findLesson('backup')! });
  playUpTo(session, 'forgotten', () => undefined);
  const restart = type('ssh worker-2 systemctl restart kubelet; sleep 30')[0]!;
  expect(followText(session, [{ run: restart }], 0)).toEqual([]);
  expect(stateOf(session, 'forgotten')).toBe('current');
  playStep(session, 'forgotten');
  expect(stateOf(session, 'forgotten')).toBe('passed');
});

test('a watch interrupted with ^C counts as listing the pods', async () => {
  const session = await openSession({ lesson: findLesson('wish')! });
  expect(followText(session, [{ run: type(shop)[0]! }], 0)).toEqual([]);
  for (const text of ['kubectl get pods -w\r', '\u0003']) {
    expect(session.checkSteps()[0]?.state).toBe('current');
    session.input({ type: 'type', terminal: 'workstation', text });
    session.advance(session.nowUs + 5 * SECOND, Number.MAX_SAFE_INTEGER);
  }
  expect(session.checkSteps()[0]?.state).toBe('passed');
});
