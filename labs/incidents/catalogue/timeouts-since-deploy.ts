import type { Change, Evidence, Incident, Restart } from '../incident.ts';
import { holds } from '../lines/objects.ts';
import { restartAddon } from '../lines/restarts.ts';

const SYSTEM = 'kubectl -n kube-system';
const RESTART_PROXY = `${SYSTEM} rollout restart daemonset/kube-proxy`;
const AWAIT_PROXY = `${SYSTEM} rollout status daemonset/kube-proxy`;
const AWAIT_SHOP = 'kubectl rollout status deployment/shop';
const PROXY_LOGS = `${SYSTEM} logs -l k8s-app=kube-proxy --tail=3`;

const restart: Restart = restartAddon('daemonset/kube-proxy');

function edit(object: string, script: string): string {
  return `${SYSTEM} get ${object} -o yaml | sed '${script}' | kubectl replace -f -`;
}

const releaseAndRollback: readonly Change[] = [
  'sleep 45',
  {
    run: `kubectl set image deployment/shop nginx=nginx:1.29 && ${AWAIT_SHOP}`,
    note: 'The shop team deploys a release. The new pods have new IP addresses.',
  },
  'sleep 30',
  {
    run: `kubectl rollout undo deployment/shop && ${AWAIT_SHOP}`,
    note: 'They roll back, which replaces the pods again.',
  },
];

const staleRules: readonly Evidence[] = [
  {
    run: 'kubectl logs -l app=storefront --tail=3',
    shows: '502 Get "http://shop"',
    note: '`storefront` resolves `shop`, but its requests to the Service get no answer.',
  },
  {
    run: 'kubectl get endpointslices -l kubernetes.io/service-name=shop',
    shows: '10.244.',
    note: 'The Service has endpoints, so the control plane has done its part.',
  },
  {
    run: 'ssh worker-1 iptables-save | grep default/shop',
    shows: '--to-destination 10.244.',
    note: 'The node’s rules lead to different IP addresses, those of pods that are gone.',
  },
];

const FIRST_HINTS = [
  'Follow a request one hop at a time. Does a `shop` pod answer on its own IP address? Does the ' +
    'Service?',
  'Compare the Service’s EndpointSlice with `iptables-save` on a worker. Which component should ' +
    'keep them in step, and what does it log?',
] as const;

const WHY_THE_DEPLOY =
  'The rules that kube-proxy had already written stayed in the kernel, so nothing failed until ' +
  'the release replaced the pods. The rollback couldn’t help: it restored the old image, but ' +
  'in new pods with new IP addresses.';

export const incident: Incident = {
  title: 'Timeouts since the deploy, and the rollback didn’t help',
  ticket:
    'We deployed a new `shop` image, and within seconds every customer request was hanging and ' +
    'then failing. We rolled back to the version that had run for weeks, and nothing changed. ' +
    'The `shop` pods are `Running` and ready, and their logs show no errors.\n\n' +
    'Get the shop back, and make sure that the next deploy doesn’t do this again.',
  symptom: ['service/storefront'],
  difficulty: 'hard',
  components: ['kube-proxy'],
  assumes: ['rollouts', 'proxy', 'names'],
  shortcuts: [
    {
      when: holds('service shop', '.spec.clusterIP == "None"'),
      reason:
        'A headless Service takes kube-proxy out of this one path, and its clients lose the ' +
        'stable IP address. Every other Service depends on the same rules. Give `shop` a ' +
        'cluster IP again, and make that work.',
    },
  ],
  chapter: { title: 'kube-proxy and Services', url: '/proxy/#freeze-kube-proxy' },
  source: {
    title: 'Kubernetes documentation: Debug Services',
    url: 'https://kubernetes.io/docs/tasks/debug/debug-application/debug-service/#is-the-kube-proxy-working',
  },
  causes: [
    {
      id: 'kube-proxy-crashing',
      title: 'kube-proxy crashes on every node, so Service rules are out of date',
      inject: [
        {
          run: edit('daemonset/kube-proxy', 's,/config.conf,/config.yaml,'),
          note:
            'A change to the kube-proxy DaemonSet names `config.yaml`, but the ConfigMap’s key ' +
            'is still `config.conf`. The new pods crash.',
        },
        ...releaseAndRollback,
      ],
      pageAfterSeconds: 45,
      impact: { customers: 'all', api: 'none' },
      hints: [
        ...FIRST_HINTS,
        'The kube-proxy DaemonSet’s `--config` flag names a file that its ConfigMap doesn’t have.',
      ],
      evidence: [
        ...staleRules,
        {
          run: PROXY_LOGS,
          shows: 'config.yaml: no such file or directory',
          note: 'kube-proxy exits at startup because it can’t find its configuration.',
        },
        {
          run: `${SYSTEM} describe configmap kube-proxy`,
          shows: 'config.conf:',
          note: 'The file that’s mounted from the ConfigMap is called `config.conf`.',
        },
      ],
      explanation:
        'kube-proxy turns Services and EndpointSlices into rules on each node, but carries no ' +
        'traffic itself. It has no readiness probe here, so each broken pod counted as ready for ' +
        `the moment that it ran, and the update went on to every node.\n\n${WHY_THE_DEPLOY}`,
      view: 'network',
      highlight: ['kube-proxy'],
      fix: [`${SYSTEM} rollout undo daemonset/kube-proxy`, AWAIT_PROXY],
      restart,
      prevention:
        'Alert on crash-looping pods in `kube-system`. Set `minReadySeconds` on the DaemonSet, ' +
        'so that an update that crashes stops at the first node.',
      wrongFixes: [{ run: [RESTART_PROXY], verdict: 'failed' }],
      otherFixes: [
        [`KUBE_EDITOR='sed -i s,/config.yaml,/config.conf,' ${SYSTEM} edit daemonset kube-proxy`],
      ],
    },
    {
      id: 'kube-proxy-disconnected',
      title: 'kube-proxy can’t reach the API server, so Service rules are out of date',
      inject: [
        {
          run: edit('configmap/kube-proxy', 's/lb:6443/lb:8443/'),
          note: 'kube-proxy’s kubeconfig is given port 8443, ahead of a load balancer migration.',
        },
        {
          run: `${RESTART_PROXY} && ${AWAIT_PROXY}`,
          note: 'kube-proxy is restarted. Its pods are `Running`, but they can’t list Services.',
        },
        ...releaseAndRollback,
      ],
      pageAfterSeconds: 45,
      impact: { customers: 'all', api: 'none' },
      hints: [
        ...FIRST_HINTS,
        'The kubeconfig in the `kube-proxy` ConfigMap has port 8443 instead of 6443. kube-proxy ' +
          'reads it only at startup.',
      ],
      evidence: [
        ...staleRules,
        {
          run: PROXY_LOGS,
          shows: ':8443: connect: connection refused',
          note: 'kube-proxy is running, but it can’t connect to the API server.',
        },
        {
          run: `${SYSTEM} describe configmap kube-proxy | grep server:`,
          shows: 'https://lb:8443',
          note: 'Its kubeconfig has port 8443, while `kubectl cluster-info` shows 6443.',
        },
      ],
      explanation:
        'kube-proxy writes no rules until it has read its Node, the Services and the ' +
        'EndpointSlices from the API server. With the wrong port it retried forever, and ' +
        'without a readiness probe its pods looked healthy.' +
        `\n\n${WHY_THE_DEPLOY}`,
      view: 'network',
      highlight: ['kube-proxy'],
      fix: [edit('configmap/kube-proxy', 's/lb:8443/lb:6443/'), RESTART_PROXY, AWAIT_PROXY],
      restart,
      prevention:
        'Monitor kube-proxy’s `/healthz` on port 10256, not only its pod status: it doesn’t ' +
        'answer until kube-proxy has reached the API server. After a change, create a new ' +
        'Service and connect to that, since existing ones keep working on the old rules.',
      wrongFixes: [
        {
          run: [
            'kubectl delete service shop',
            'kubectl expose deployment shop --port=80 --cluster-ip=None',
          ],
          verdict: 'refused',
          says: 'headless Service',
        },
      ],
    },
  ],
};
