import type { Incident } from '../incident.ts';
import { holds, requestsCpu } from '../lines/objects.ts';

const stockSync = `apiVersion: batch/v1
kind: CronJob
metadata: {name: stock-sync}
spec:
  schedule: "* * * * *"
  jobTemplate:
    spec:
      template:
        metadata: {labels: {app: stock-sync}}
        spec:
          restartPolicy: Never
          terminationGracePeriodSeconds: 5
          containers:
          - name: sync
            image: busybox:1.37
            command: [sh, -c]
            args:
            - until wget -q http://supplier.example.com/stock.csv; do sleep 60; done
            resources: {requests: {cpu: 1200m}}
`;

const patchCronJob = (spec: string): string =>
  `kubectl patch cronjob stock-sync -p 'spec: ${spec}'`;

/** A jq filter that is true if a CronJob's runs can overlap and each retries with no time limit. */
const RUNS_PILE_UP =
  '.concurrencyPolicy == "Allow" and (.jobTemplate | tostring | ' +
  'test("until wget") and (test("activeDeadlineSeconds|timeout |exit|break") | not))';

export const incident: Incident = {
  title: 'The cluster is full, but traffic is flat',
  ticket:
    'We asked for a third `shop` replica, and it’s `Pending`. There’s talk of buying another ' +
    'worker, but traffic is flat, and these two had room to spare yesterday.\n\n' +
    'Get three replicas running, with no pods left `Pending`, and make sure the cluster doesn’t ' +
    'fill up again. The CPU request of `shop` comes from a load test, so don’t lower it. ' +
    'Scheduled jobs must keep their schedules.',
  symptom: ['deployment/shop'],
  difficulty: 'medium',
  components: ['workloads', 'kube-scheduler', 'kube-controller-manager'],
  assumes: ['scheduler', 'controllers', 'lifecycle'],
  setup: [
    'kubectl set resources deployment shop --requests=cpu=500m',
    'kubectl rollout status deployment/shop',
  ],
  expectations: [
    {
      run: holds('deployment shop', `.status.availableReplicas >= 3 and ${requestsCpu(500)}`),
      otherwise: 'Deployment `shop` must have three available replicas that request 500m of CPU.',
    },
    {
      run: holds('pods', 'all(.items[]; .spec.nodeName)'),
      otherwise: 'Some pods are `Pending`.',
    },
  ],
  shortcuts: [
    {
      when: holds(
        'cronjobs',
        'all(.items[].spec; .suspend or (.schedule | test("^[*](/1)?( [*]){4}$") | not))',
      ),
      reason:
        'There’s room now, but `stock-sync` no longer runs every minute, so stock levels will ' +
        'stay stale after the supplier recovers. Keep its schedule, and stop its runs from ' +
        'piling up.',
    },
    {
      when: holds('cronjobs', `any(.items[].spec; ${RUNS_PILE_UP})`),
      reason:
        'There’s room for now, but `stock-sync` still adds a pod every minute, and none of them ' +
        'ends while the supplier is down. Limit how many can run at once, or for how long.',
    },
    {
      when: holds(
        'cronjobs',
        'any(.items[].spec.jobTemplate.spec; (.activeDeadlineSeconds // 10) < 10)',
      ),
      reason:
        'Every `stock-sync` run is now killed within seconds, so none can finish even after the ' +
        'supplier recovers. Give it a deadline that a normal run can meet.',
    },
  ],
  chapter: { title: 'Resource requests', url: '/scheduler/#resource-requests' },
  source: {
    title: 'Kubernetes documentation: CronJob concurrency policy',
    url: 'https://kubernetes.io/docs/concepts/workloads/controllers/cron-jobs/#concurrency-policy',
  },
  causes: [
    {
      id: 'jobs-pile-up',
      title: 'A CronJob kept starting Jobs that never finished',
      inject: [
        {
          run: `kubectl create -f - <<'END'\n${stockSync}END`,
          note: 'CronJob `stock-sync` is deployed. It retries an unreachable supplier forever.',
        },
        'sleep 150',
        {
          run: 'kubectl scale deployment shop --replicas=3',
          note: '`shop` is scaled to three replicas. Jobs have already reserved the spare CPU.',
        },
      ],
      pageAfterSeconds: 40,
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Find out which resource is short, and which pods have requested it.',
        'The `stock-sync` pods never finish. See what creates them, and how many are active.',
        'The CronJob allows concurrent runs and sets no deadline. Change that, and delete its ' +
          'Jobs.',
      ],
      evidence: [
        {
          run: 'kubectl events --types=Warning',
          shows: 'Insufficient cpu',
          note: 'Neither worker has enough unrequested CPU.',
        },
        {
          run: 'kubectl describe node worker-1',
          shows: '1200m (60%)',
          note: 'A `stock-sync` pod has reserved most of it.',
        },
        {
          run: 'kubectl logs -l app=stock-sync',
          shows: 'supplier.example.com',
          note: 'These pods can’t reach the supplier, and never give up.',
        },
        {
          run: 'kubectl describe cronjob stock-sync',
          shows: 'Allow',
          note: 'The concurrency policy is `Allow`, so another Job joins them every minute.',
        },
      ],
      explanation:
        'By default, a CronJob starts a Job on schedule even if earlier ones are still running, ' +
        'and a Job has no time limit. Each `stock-sync` pod slept between retries and used ' +
        'almost no CPU, but the scheduler counts requests, not usage. Two of them filled the ' +
        'workers, and the rest queued for any room that came free.\n\n' +
        'Changing a CronJob affects only future Jobs, so the existing ones have to be deleted ' +
        'too.',
      view: 'workloads',
      highlight: ['worker-1', 'worker-2'],
      fix: [
        patchCronJob('{concurrencyPolicy: Forbid}'),
        patchCronJob('{jobTemplate: {spec: {activeDeadlineSeconds: 120}}}'),
        'kubectl delete jobs -l app=stock-sync',
      ],
      restart: { title: 'Waiting for the next scheduled runs', run: ['sleep 100'] },
      prevention:
        'Give every CronJob a `concurrencyPolicy` of `Forbid` or `Replace`. With `Forbid`, also ' +
        'set `activeDeadlineSeconds`, or one hung Job blocks every later run. A ResourceQuota on ' +
        'a separate namespace caps what batch work can reserve.',
      wrongFixes: [
        {
          run: [patchCronJob('{suspend: true}'), 'kubectl delete jobs --all'],
          verdict: 'refused',
          says: 'no longer runs every minute',
        },
        {
          run: ['kubectl delete jobs --all'],
          verdict: 'refused',
          says: 'still adds a pod every minute',
        },
        {
          run: [
            patchCronJob('{jobTemplate: {spec: {activeDeadlineSeconds: 1}}}'),
            'kubectl delete jobs --all',
          ],
          verdict: 'refused',
          says: 'killed within seconds',
        },
      ],
    },
  ],
};
