import type { Incident } from '../incident.ts';
import { holds, patchPodSpec, requestsCpu } from '../lines/objects.ts';

const report = `apiVersion: apps/v1
kind: Deployment
metadata: {name: report, namespace: analytics}
spec:
  replicas: 2
  selector: {matchLabels: {app: report}}
  template:
    metadata: {labels: {app: report}}
    spec:
      priorityClassName: batch
      terminationGracePeriodSeconds: 5
      containers:
      - name: report
        image: busybox:1.37
        command: [sleep, infinity]
        resources: {requests: {cpu: 1600m}}
`;

const scaleReport = (replicas: number): string =>
  `kubectl scale deployment report -n analytics --replicas=${replicas}`;

export const incident: Incident = {
  title: 'The shop’s pods vanished, and nobody touched it',
  ticket:
    'The shop is down. Its pods had been running without a restart. Now they’re gone, and their ' +
    'replacements don’t start. Nobody has deployed, scaled or deleted anything of ours, and ' +
    'every node is `Ready`.\n\n' +
    'Bring it back, and make sure this can’t happen again. The CPU request of `shop` comes from ' +
    'a load test, so don’t lower it. Other teams share this cluster: their workloads must stay ' +
    'deployed, and may use whatever the shop doesn’t need.',
  symptom: ['deployment/shop'],
  difficulty: 'hard',
  components: ['kube-scheduler', 'workloads'],
  assumes: ['scheduler', 'controllers', 'kubelet'],
  setup: [
    'kubectl set resources deployment shop --requests=cpu=500m',
    'kubectl rollout status deployment/shop',
    'kubectl create namespace analytics',
  ],
  expectations: [
    {
      run: 'kubectl get deployment report -n analytics',
      otherwise: 'Another team’s Deployment, `report` in `analytics`, has been deleted.',
    },
  ],
  shortcuts: [
    {
      when: holds('deployment shop', `${requestsCpu(500)} | not`),
      reason:
        '`shop` fits only because it requests less CPU than it needs. It will be starved when ' +
        'the node is busy, and a slightly bigger pod can still displace it. Restore the 500m ' +
        'request, and make the scheduler put `shop` first.',
    },
    {
      when: holds('pods -l app=shop', 'any(.items[]; .spec.priority >= 2000000000)'),
      reason:
        'The `system-` PriorityClasses are meant for components that the cluster itself needs. ' +
        'In one of them, `shop` competes with add-ons such as CoreDNS. Give it its own class.',
    },
  ],
  chapter: {
    title: 'Node selectors, taints and FailedScheduling',
    url: '/scheduler/#node-selectors-taints-and-failedscheduling',
  },
  source: {
    title: 'Grafana Labs: How a Production Outage Was Caused Using Kubernetes Pod Priorities',
    url: 'https://grafana.com/blog/2019/07/24/how-a-production-outage-was-caused-using-kubernetes-pod-priorities/',
  },
  causes: [
    {
      id: 'preempted',
      title: 'Batch pods had a higher priority than the shop, and preempted it',
      inject: [
        {
          run: 'kubectl create priorityclass batch --value=100 --description="Low priority work"',
          note: 'PriorityClass `batch` is created with a value of 100, which is meant to be low.',
        },
        'sleep 20',
        {
          run: `kubectl create -f - <<'END'\n${report}END`,
          note: 'The analytics team starts two `report` pods in that class, at 1600m of CPU each.',
        },
      ],
      pageAfterSeconds: 60,
      impact: { customers: 'all', api: 'none' },
      hints: [
        'The old pods are gone, but their events aren’t. Read the namespace’s events.',
        'The scheduler preempted them. Compare the priorities of the pods in every namespace.',
        '`report` has priority 100. `shop` has no PriorityClass, so it has 0. Give it a higher ' +
          'one.',
      ],
      evidence: [
        {
          run: 'kubectl events',
          shows: 'Preempted',
          note: 'The scheduler deleted the old pods, and has too little CPU for the new ones.',
        },
        {
          run: 'kubectl describe node worker-1',
          shows: '1600m (80%)',
          note: 'A `report` pod from the `analytics` namespace has taken their place.',
        },
        {
          run: 'kubectl get pods -A -o custom-columns=NAME:.metadata.name,PRIORITY:.spec.priority',
          shows: ' 100\n',
          note: '`report` has priority 100, and `shop` has 0.',
        },
        {
          run: 'kubectl describe priorityclass batch',
          shows: 'Low priority work',
          note: 'The class was meant to rank below production, but production has no class.',
        },
      ],
      explanation:
        'A pod without a PriorityClass has priority 0, unless a class is the global default. So ' +
        'the “low” value of 100 outranked every other application in the cluster.\n\n' +
        'Neither worker had room for a `report` pod, so the scheduler preempted the `shop` pod ' +
        'on each. The ReplicaSet replaced them at once, but the replacements didn’t fit, and had ' +
        'nothing of lower priority to preempt.',
      view: 'workloads',
      highlight: ['Deployment/shop', 'kube-scheduler'],
      fix: [
        'kubectl create priorityclass production --value=10000',
        patchPodSpec('shop', '{priorityClassName: production}'),
        'kubectl rollout status deployment/shop',
      ],
      restart: {
        title: 'Starting the next `report` run',
        run: [scaleReport(0), 'sleep 15', scaleReport(2)],
      },
      prevention:
        'Introduce priorities from the top: give production its class first, and replace its ' +
        'pods, since a pod’s priority is fixed when it’s created. Give batch work a negative ' +
        'value, or `preemptionPolicy: Never`.',
      wrongFixes: [
        {
          run: ['kubectl set resources deployment shop --requests=cpu=100m'],
          verdict: 'refused',
          says: 'less CPU than it needs',
        },
        {
          run: [patchPodSpec('shop', '{priorityClassName: system-cluster-critical}')],
          verdict: 'refused',
          says: '`system-` PriorityClasses',
        },
      ],
      otherFixes: [
        [
          'kubectl delete priorityclass batch',
          'kubectl create priorityclass batch --value=-10',
          'kubectl delete pods -n analytics -l app=report',
        ],
      ],
    },
  ],
};
