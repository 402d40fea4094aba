import type { Change, Evidence, Incident } from '../incident.ts';
import { holds, patchPodSpec } from '../lines/objects.ts';
import { restartStaticPod } from '../lines/restarts.ts';
import { editManifest } from '../lines/static-pods.ts';

const ENFORCE = 'pod-security.kubernetes.io/enforce';
const rolledOut = 'kubectl rollout status deployment/shop';
const setSecurityContext = (yaml: string): string =>
  patchPodSpec('shop', `{containers: [{name: nginx, securityContext: ${yaml}}]}`);

const redeploy: Change = {
  run: 'kubectl rollout restart deployment/shop',
  note: 'The pipeline redeploys `shop`. The old pods keep running, but no new one is created.',
};
const stalled: Evidence = {
  run: 'kubectl describe deployment shop',
  shows: 'FailedCreate',
  note: 'There’s no pod to inspect, because the new ReplicaSet can’t create one.',
};
const replicaSetEvents = 'kubectl get events --field-selector reason=FailedCreate';
const firstHint = 'When there’s no pod to describe, describe what creates it: the ReplicaSet.';

export const incident: Incident = {
  title: 'No new shop pod is ever created',
  ticket:
    'We can’t redeploy `shop`. The old pods still serve, but a new one never shows up, not even ' +
    'as `Pending`. If a worker fails now, nothing will replace its pods.\n\n' +
    'Get deployments working again. Keep any safeguards that you find, such as pod priorities ' +
    'and security policies.',
  symptom: ['deployment/shop', 'kubectl'],
  difficulty: 'medium',
  components: ['kube-apiserver', 'etcd', 'workloads'],
  assumes: ['apiserver', 'etcd', 'scheduler', 'controllers'],
  chapter: {
    title: 'kube-apiserver: Validation and admission control',
    url: '/apiserver/#validation-and-admission-control',
  },
  causes: [
    {
      id: 'priority-class-deleted',
      title: 'The PriorityClass that shop uses was deleted',
      inject: [
        {
          run:
            'kubectl create priorityclass production --value=100000 && ' +
            `${patchPodSpec('shop', '{priorityClassName: production}')} && ${rolledOut}`,
          note: '`shop` gets the PriorityClass `production`.',
        },
        'sleep 30',
        {
          run: 'kubectl delete priorityclass production',
          note: 'Uninstalling an old chart deletes the class. Running pods aren’t affected.',
        },
        redeploy,
      ],
      pageAfterSeconds: 45,
      impact: { customers: 'none', api: 'none' },
      hints: [
        firstHint,
        'Admission rejects the pods because of something that their template refers to.',
        'The PriorityClass `production` is gone. The running pods still show its value in ' +
          '`spec.priority`. Recreate it, then restart the rollout to skip the back-off.',
      ],
      evidence: [
        stalled,
        {
          run: replicaSetEvents,
          shows: 'no PriorityClass with name production was found',
          note: 'The API server rejects each new pod.',
        },
        {
          run: 'kubectl describe pods -l app=shop | grep Priority',
          shows: '100000',
          note: 'The old pods still have the value that the class had.',
        },
      ],
      explanation:
        'When a pod is created, the Priority admission plugin looks up its `priorityClassName` ' +
        'and copies the value into the pod. Existing pods don’t need the class again, so ' +
        'deleting it broke nothing until the next rollout. The plugin doesn’t check Deployments, ' +
        'so the pipeline’s update was accepted.\n\n' +
        'The ReplicaSet controller retries with a back-off that grows to about 17 minutes. A new ' +
        'rollout doesn’t have to wait for that.',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      fix: [
        'kubectl create priorityclass production --value=100000',
        'kubectl rollout restart deployment/shop',
      ],
      shortcuts: [
        {
          when: holds(
            'pods -l app=shop',
            'any(.items[]; .spec.priority < 1 or .spec.priority > 1000000000)',
          ),
          reason:
            '`shop` needs a priority of its own: above zero, so that it can preempt less ' +
            'important pods, but below the cluster’s add-ons. Recreate its class with such a ' +
            'value, and replace its pods.',
        },
      ],
      prevention:
        'Manage cluster-wide objects separately from any one application. Alert on Deployments ' +
        'with the `ReplicaFailure` condition.',
      source: {
        title: 'Kubernetes documentation: Pod Priority and Preemption',
        url: 'https://kubernetes.io/docs/concepts/scheduling-eviction/pod-priority-preemption/',
      },
      wrongFixes: [
        {
          run: [patchPodSpec('shop', '{priorityClassName: null}')],
          verdict: 'refused',
          says: 'a priority of its own',
        },
      ],
    },
    {
      id: 'etcd-quota',
      title: 'etcd exceeded a mistyped storage quota and refused all writes',
      inject: [
        {
          run: editManifest('cp-1', 'etcd', 's/- etcd$/&\\n    - --quota-backend-bytes=8192/'),
          note:
            'etcd’s quota is set to 8192, meant as MiB. The next write ' +
            'raises the NOSPACE alarm.',
        },
      ],
      impact: { customers: 'none', api: 'some' },
      hints: [
        'Try to redeploy `shop` yourself, and read the error.',
        'etcd accepts reads but not writes. Compare its database size with its quota.',
        '`--quota-backend-bytes` is far too small. Correct it, and then disarm the alarm.',
      ],
      evidence: [
        {
          run: 'kubectl rollout restart deployment/shop',
          shows: 'database space exceeded',
          note: 'etcd refuses the write.',
        },
        {
          run: 'ssh cp-1 etcdctl endpoint status -w fields',
          shows: 'NOSPACE',
          note: 'The alarm is active, although `DBSize` is far below the default quota of 2 GiB.',
        },
        {
          run: 'ssh cp-1 grep quota /etc/kubernetes/manifests/etcd.yaml',
          shows: '--quota-backend-bytes=8192',
          note: 'The quota is 8 KiB, so compacting and defragmenting can’t help.',
        },
      ],
      explanation:
        'When its database exceeds the quota, etcd raises the NOSPACE alarm and only accepts ' +
        'reads and deletes. Running pods didn’t notice, but nothing could be created or updated. ' +
        'The alarm is stored in the database, so it survives a restart until you disarm it.',
      highlight: ['cp-1/etcd'],
      fix: [
        editManifest('cp-1', 'etcd', 's/bytes=8192/bytes=8589934592/'),
        `until ssh cp-1 'ps aux' | grep bytes=8589934592; do sleep 5; done`,
        'ssh cp-1 etcdctl alarm disarm',
      ],
      restart: restartStaticPod('cp-1', 'etcd'),
      prevention:
        'Alert when `etcd_mvcc_db_total_size_in_bytes` nears `etcd_server_quota_backend_bytes`, ' +
        'and test a write after every change to etcd.',
      chapter: { title: 'etcd: Recover from NOSPACE', url: '/etcd/#recover-from-nospace' },
      source: {
        title: 'etcd documentation: Maintenance',
        url: 'https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota',
      },
      wrongFixes: [{ run: ['ssh cp-1 etcdctl alarm disarm'], verdict: 'failed' }],
    },
    {
      id: 'pod-security',
      title: 'Pod Security admission rejected a leftover debugging capability',
      inject: [
        {
          run: `${setSecurityContext('{capabilities: {add: [SYS_PTRACE]}}')} && ${rolledOut}`,
          note: '`shop` gets the `SYS_PTRACE` capability for a debugging session, and keeps it.',
        },
        'sleep 30',
        {
          run: `kubectl label namespace default ${ENFORCE}=baseline`,
          note:
            'The namespace starts enforcing the `baseline` standard. Running pods only cause a ' +
            'warning.',
        },
        redeploy,
      ],
      pageAfterSeconds: 45,
      impact: { customers: 'none', api: 'none' },
      hints: [
        firstHint,
        'The event names a policy, and the field that violates it.',
        'The namespace enforces `baseline`, which forbids `SYS_PTRACE`. nginx doesn’t need it.',
      ],
      evidence: [
        stalled,
        {
          run: replicaSetEvents,
          shows: 'violates PodSecurity "baseline:latest"',
          note: 'Admission rejects the pods because they add `SYS_PTRACE`.',
        },
        {
          run: 'kubectl get namespace default --show-labels',
          shows: `${ENFORCE}=baseline`,
          note: 'This label turns the policy on.',
        },
      ],
      explanation:
        'Pod Security admission enforces its standard when a pod is created. It doesn’t evict ' +
        'running pods or reject Deployments, so the label seemed harmless until the next ' +
        'rollout. `baseline` only lets a container add capabilities from a short list, and ' +
        '`SYS_PTRACE` isn’t on it.',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      fix: [setSecurityContext('null')],
      shortcuts: [
        {
          when: holds(
            'namespace default',
            `.metadata.labels["${ENFORCE}"] // "privileged" | . == "privileged"`,
          ),
          reason:
            'With the policy off, anyone who can create a pod here can take over a node. Enforce ' +
            '`baseline` again, and make `shop` comply.',
        },
      ],
      prevention:
        'Apply the label with `--dry-run=server` first, which lists the pods that would violate ' +
        'it. Instead of editing the pod template to debug, use `kubectl debug --profile=baseline`.',
      source: {
        title: 'Kubernetes documentation: Pod Security Admission',
        url: 'https://kubernetes.io/docs/concepts/security/pod-security-admission/',
      },
      wrongFixes: [
        {
          run: [`kubectl label namespace default ${ENFORCE}-`],
          verdict: 'refused',
          says: 'With the policy off',
        },
      ],
    },
  ],
};
