import { podReporterManifest } from '../../lessons/kit/manifests/api-clients.ts';
import { stackedTopology } from '../../topology/spec.ts';
import { AUDIT_LOG, withAuditLog } from '../../topology/with-audit-log.ts';
import { SCALE_NOTE, withListCost } from '../../topology/with-list-cost.ts';
import type { Incident } from '../incident.ts';
import {
  EXPORTER,
  isPollingFast,
  pollers,
  restartExporter,
  setExporterInterval,
  startPipeline,
} from '../lines/api-pollers.ts';
import {
  automation,
  countRejected,
  FIND_LEVEL,
  flowControlDocs,
  flowSchema,
  rejectingLevel,
  separateFlows,
  unlimitedClients,
} from '../lines/flow-control.ts';
import { holds } from '../lines/objects.ts';
import { editManifest } from '../lines/static-pods.ts';

const KUBECONFIG = '/root/ci.kubeconfig';
const IMAGE = 'registry.example.com/pod-reporter';
/** Each has a worker. Together they need more than the level's three seats and its queue. */
const REPORTS = 32;

const inReports = 'kubectl -n reports';
const rolledOut = `${inReports} rollout status deployment/pod-reporter`;
const rollBack = `${inReports} rollout undo deployment/pod-reporter`;
const create = (manifest: string): string => `kubectl create -f - <<'END'\n${manifest}END`;
const firstCount = `${inReports} get configmap report-1 -o jsonpath={.data.pods}`;

export const incident: Incident = {
  title: 'CI’s API calls are slow, or fail with 429',
  ticket:
    'Many API calls from our pipelines take a minute or more, or fail with ' +
    '`TooManyRequests`. We aren’t running more pipelines than usual, and administrators ' +
    `say that \`kubectl\` works for them. CI’s kubeconfig is \`${KUBECONFIG}\` on the ` +
    'workstation.\n\n' +
    'Get CI working again, and find and stop the cause of the load. Other teams depend on ' +
    'everything else that runs here, so it all has to keep working. The audit log is ' +
    `\`${AUDIT_LOG}\` on \`cp-1\`. ${SCALE_NOTE}`,
  symptom: ['kubectl'],
  difficulty: 'hard',
  components: ['kube-apiserver', 'workloads'],
  assumes: ['apiserver', 'rollouts', 'overload'],
  topology: withAuditLog(withListCost(stackedTopology(1, 2))),
  setup: [
    'kubectl create namespace ci && kubectl -n ci create serviceaccount deployer',
    'kubectl create clusterrole ci --verb=get,list,watch,create,update,patch ' +
      '--resource=namespaces,configmaps,deployments.apps',
    'kubectl create clusterrolebinding ci --clusterrole=ci --serviceaccount=ci:deployer',
    'sed -e s/kubernetes-admin/ci/ -e /client-key-data/d -e "s/client-certificate-data:.*/token: ' +
      `$(kubectl -n ci create token deployer --duration=8760h)/" .kube/config > ${KUBECONFIG}`,
    create(automation),
    create(podReporterManifest({ version: '1.0', reports: REPORTS })),
    `${rolledOut} && sleep 60`,
  ],
  apiKubeconfig: KUBECONFIG,
  expectations: [
    {
      run:
        `${inReports} patch configmap report-1 -p '{"data": {"pods": "0"}}' && sleep 10 && ` +
        `test "$(${firstCount})" != 0`,
      otherwise:
        'A ConfigMap in `reports` is missing, or isn’t brought up to date within ten seconds.',
    },
  ],
  shortcuts: unlimitedClients,
  chapter: { title: 'Protecting the API server', url: '/overload/' },
  source: {
    title: 'Strimzi issue 13079: after an upgrade, rewriting a timestamp triggers every reconcile',
    url: 'https://github.com/strimzi/strimzi-kafka-operator/issues/13079',
  },
  additions: [{ fromCauseCount: 2, ...pollers }],
  causes: [
    {
      id: 'hot-loop',
      title: 'A controller in a hot loop filled the priority level that it shares with CI',
      inject: [
        {
          run: `${inReports} set image deployment/pod-reporter controller=${IMAGE}:1.1`,
          note: '`pod-reporter` 1.1 is released. It adds the time of the update to each report.',
        },
        rolledOut,
      ],
      impact: { customers: 'none', api: 'some' },
      intermittent: ['api'],
      hints: [
        FIND_LEVEL,
        'CI isn’t alone in the `automation` level. Count each user’s rejected requests in the ' +
          'audit log, then watch the objects that the busiest one writes.',
        '`pod-reporter` 1.1 writes a new timestamp in every reconcile, which triggers the next ' +
          'one. Roll it back.',
      ],
      evidence: [
        {
          run:
            `for try in 1 2 3; do kubectl --kubeconfig ${KUBECONFIG} get namespace ci ` +
            '--request-timeout=5s; sleep 1; done',
          shows: 'the server has received too many requests',
          note: 'Even a request for one small object is rejected, so CI’s load isn’t the problem.',
        },
        rejectingLevel,
        {
          run: countRejected('.user.username'),
          shows: 'system:serviceaccount:reports:pod-reporter',
          note: 'Most of the rejected requests come from a controller in the same level as CI.',
        },
        {
          run: `${inReports} get configmap report-1 -o yaml`,
          shows: 'updatedUnixMicro',
          note: 'Run it again in a minute: the timestamp changes, but the pod count doesn’t.',
        },
        {
          run: `${inReports} get replicasets -o wide`,
          shows: 'pod-reporter:1.1',
          note: 'The trouble began with this release.',
        },
      ],
      explanation:
        '`pod-reporter` watches its ConfigMaps, and reconciles one by listing every pod and ' +
        'writing the count. Version 1.1 also writes the time, so every reconcile changes the ' +
        'ConfigMap and triggers another. That’s a hot loop. Its work queue never backs off, ' +
        'because each reconcile succeeds.\n\n' +
        'The `automation` priority level held the loop to three seats, which protected the rest ' +
        'of the cluster. But the level’s FlowSchema also matches CI and has no ' +
        '`distinguisherMethod`, so both clients were one flow in one queue. The controller’s ' +
        'lists kept that queue full, so CI’s requests were rejected with them, and `Retry-After` ' +
        'grew as the rejections went on.',
      view: 'workloads',
      highlight: ['Deployment/pod-reporter'],
      fix: [rollBack, rolledOut],
      otherFixes: [
        [
          `${inReports} scale deployment/pod-reporter --replicas=0`,
          create(flowSchema('ci', 'workload-low', 7_000, ['ci'])),
          `${inReports} set image deployment/pod-reporter controller=${IMAGE}:1.0`,
          `${inReports} scale deployment/pod-reporter --replicas=1`,
        ],
      ],
      restart: {
        title: 'Restarting `pod-reporter`',
        run: [`${inReports} rollout restart deployment/pod-reporter`],
      },
      shortcuts: [
        {
          when: holds('deployments -A', `any(.items[]; tostring | contains("${IMAGE}:1.1"))`),
          reason:
            'CI gets through, but a client is still rewriting the same objects in a loop. That ' +
            'keeps the API server busy and fills etcd with revisions. Stop the loop at its source.',
        },
      ],
      prevention:
        'Have controllers write only when something has changed, and alert on a jump in one ' +
        'client’s write rate. Set `distinguisherMethod: {type: ByUser}` on any FlowSchema that ' +
        'matches several clients, so that each gets its own queues.',
      wrongFixes: [
        { run: [`${inReports} scale deployment/pod-reporter --replicas=0`], verdict: 'failed' },
        {
          run: [separateFlows],
          verdict: 'refused',
          says: 'in a loop',
        },
        {
          run: [rollBack, create(flowSchema('ci', 'exempt', 7_000, ['ci']))],
          verdict: 'refused',
          says: '`exempt` priority level',
        },
        {
          run: [
            rollBack,
            editManifest(
              'cp-1',
              'kube-apiserver',
              's,\\(.*\\)--secure-port.*,&\\n\\1--enable-priority-and-fairness=false,',
            ),
          ],
          verdict: 'refused',
          says: 'turned off API Priority and Fairness',
        },
      ],
    },
    {
      id: 'interval-typo',
      title: 'A typo in a ConfigMap made an exporter list every pod once a second',
      inject: [
        {
          run: setExporterInterval('1s'),
          note: 'The billing team wants data every minute, but sets the interval to `1s`.',
        },
      ],
      pageAfterSeconds: 150,
      impact: { customers: 'none', api: 'all' },
      intermittent: ['api'],
      hints: [
        FIND_LEVEL,
        'A busy client matters only if it’s in CI’s level. Count each user’s rejected ' +
          'requests in the audit log, then find where the busiest one gets its settings.',
        'The ConfigMap of `cost-exporter` sets `INTERVAL` to `1s` instead of `1m`. Correct ' +
          'it, and restart the Deployment.',
      ],
      evidence: [
        rejectingLevel,
        {
          run: countRejected('.user.username'),
          shows: 'system:serviceaccount:billing:cost-exporter',
          note: '`log-router` is busy too, but its lists are small and use another level.',
        },
        {
          run: `kubectl describe ${EXPORTER}`,
          shows: '--interval=$(INTERVAL)',
          note: 'The interval comes from a ConfigMap, so a rollback won’t change it.',
        },
        {
          run: 'kubectl -n billing get configmap cost-exporter -o yaml',
          shows: 'INTERVAL: 1s',
          note: 'It starts a list of every pod each second, and one takes several seconds.',
        },
      ],
      explanation:
        'A container reads its environment when it starts, so the typo did nothing until the ' +
        'next restart. Then `cost-exporter` started lists faster than the API server could ' +
        'finish them.\n\n' +
        'It shares the `automation` priority level with CI, through a FlowSchema that has no ' +
        '`distinguisherMethod`. Both were one flow in one queue, which the lists kept full.',
      view: 'workloads',
      highlight: ['Deployment/cost-exporter'],
      fix: [setExporterInterval('1m'), restartExporter],
      otherFixes: [[separateFlows, `kubectl set env ${EXPORTER} INTERVAL=30s`]],
      restart: { title: 'Restarting `cost-exporter`', run: [restartExporter] },
      shortcuts: [
        {
          when: isPollingFast,
          reason:
            'CI gets through, but a client still asks for every pod every few seconds, which ' +
            'keeps the API server busy. Slow it down at its source.',
        },
      ],
      prevention:
        'Use a watch instead of polling, and roll out a configuration change as soon as it’s ' +
        'made. Set `distinguisherMethod: {type: ByUser}` on a FlowSchema that matches several' +
        ' clients.',
      source: flowControlDocs,
      wrongFixes: [
        { run: [`kubectl rollout undo ${EXPORTER} && sleep 90`], verdict: 'failed' },
        { run: [`kubectl scale ${EXPORTER} --replicas=0`], verdict: 'failed', says: 'has no pod' },
        { run: [separateFlows], verdict: 'refused', says: 'Slow it down' },
      ],
    },
    {
      id: 'leftover-job',
      title: 'A canceled pipeline left a Job polling the API with CI’s own ServiceAccount',
      inject: [
        {
          run: startPipeline(4172, '1s'),
          note: 'Pipeline 4172 tries out a step that lists every pod once a second.',
        },
        {
          run:
            'kubectl -n ci annotate --overwrite job pipeline-4172 ' +
            'ci.example.com/status=canceled',
          note: 'Its author cancels the pipeline, but nothing deletes its Job.',
        },
      ],
      pageAfterSeconds: 150,
      impact: { customers: 'none', api: 'all' },
      intermittent: ['api'],
      hints: [
        FIND_LEVEL,
        'Most of the rejected requests in the audit log have CI’s own username. Look at what ' +
          'they ask for, and at the pod’s name under `user.extra`.',
        'Pipeline 4172 was canceled, but its Job still lists every pod once a second. Delete it.',
      ],
      evidence: [
        rejectingLevel,
        {
          run: countRejected('.user.username'),
          shows: 'system:serviceaccount:ci:deployer',
          note: 'The busiest client in this level is CI itself, or something with its identity.',
        },
        {
          run: countRejected('.user.extra["authentication.kubernetes.io/pod-name"][0]'),
          shows: 'pipeline-4172',
          note: 'A pod’s token includes its name, so you can see which pod sent each request.',
        },
        {
          run: 'kubectl -n ci describe job pipeline-4172',
          shows: 'canceled',
          note: 'It polls once a second, for a pipeline that nobody is waiting for.',
        },
      ],
      explanation:
        'The Job had no deadline, so it outlived its pipeline. It sent list requests faster ' +
        'than the API server could answer, and filled CI’s queue in the `automation` level.\n\n' +
        'Every pipeline uses the same ServiceAccount, so counting requests by username showed' +
        ' only CI. For the same reason, a queue for each user wouldn’t have helped.',
      view: 'workloads',
      highlight: ['Job/pipeline-4172'],
      fix: ['kubectl -n ci delete job pipeline-4172'],
      otherFixes: [[`kubectl -n ci patch job pipeline-4172 -p '{"spec": {"suspend": true}}'`]],
      shortcuts: [
        {
          when: isPollingFast,
          reason:
            'CI gets through, but the client that caused the load is still sending the same ' +
            'requests. Find its pod, and stop it.',
        },
      ],
      prevention:
        'Set `activeDeadlineSeconds` on CI’s Jobs, and delete them when their pipeline is ' +
        'canceled. Give test steps a different ServiceAccount from the one that deploys.',
      source: flowControlDocs,
      wrongFixes: [
        { run: [`${separateFlows} && sleep 90`], verdict: 'failed' },
        { run: ['kubectl -n ci delete jobs --all && sleep 90'], verdict: 'failed', says: '4173' },
        {
          run: [
            'kubectl patch clusterrolebinding pod-lister --type=json ' +
              `-p '[{"op": "remove", "path": "/subjects/0"}]'`,
          ],
          verdict: 'refused',
          says: 'Find its pod',
        },
      ],
    },
  ],
};
