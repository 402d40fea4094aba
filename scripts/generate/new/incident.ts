// An incident from a post-mortem. It works as it is, so replace one part at a time and run
// `npm run test:lab -- incident/team/%NAME%` as you go. docs/incidents.md explains each field.
import { holds, none, stackedTopology, type Incident } from '#course/incident';

export const incident: Incident = {
  // The title and the file's name are public, so describe the symptom and not the cause.
  title: '%TITLE%',
  // What the on-call engineer was told. State every requirement that the check enforces.
  ticket:
    '`checkout` has had no running pods since this morning’s cleanup.' +
    '\n\nGet two replicas running again, with their settings, and leave no node cordoned.',
  difficulty: 'easy',
  components: ['workloads'],
  // The pages to do first. Readers see these up front. Your own look like 'team/our-cluster'.
  assumes: ['rollouts', 'lifecycle'],
  // One control plane node and two workers. CoreDNS and the shop are always added.
  topology: stackedTopology(1, 2),
  // Keeps the cluster's versions and behavior when you upgrade. Without it, you get the latest.
  clusterGeneration: 10,
  // The healthy system before the incident. A line runs on the workstation.
  setup: [
    'echo CURRENCY=EUR > checkout.env',
    'kubectl create configmap checkout --from-env-file=checkout.env',
    'kubectl create deployment checkout --image=nginx --replicas=2',
    'kubectl set env deployment/checkout --from=configmap/checkout',
    'kubectl rollout status deployment/checkout',
  ],
  // What must work after a fix, besides the shop and the cluster itself.
  expectations: [
    {
      run: holds('deployment checkout', '.status.availableReplicas >= 2'),
      otherwise: 'Deployment `checkout` has fewer than two available replicas.',
    },
    {
      asserts: [none('node', { isCordoned: true })],
      otherwise: 'A node is cordoned.',
    },
  ],
  // Fixes that make the symptom go away but do harm. `when` exits with 0 if one was used.
  shortcuts: [
    {
      when: '! kubectl exec deployment/checkout -- printenv CURRENCY',
      reason: '`checkout` starts, but without its `CURRENCY` setting, so its prices are wrong.',
    },
  ],
  chapter: { title: 'Pod lifecycle', url: '/lifecycle/' },
  // Link your post-mortem here: source: { title: '…', url: 'https://…' },
  // Each attempt gets one of these. Add new causes at the end, because links count them.
  causes: [
    {
      id: 'configmap-deleted',
      title: 'A cleanup deleted a ConfigMap that was in use',
      // The post-mortem's timeline, as actions. Readers see the notes only in the debrief.
      inject: [
        { run: 'kubectl delete configmap checkout', note: 'A cleanup deletes the ConfigMap.' },
        'sleep 30',
        { run: 'kubectl delete pods -l app=checkout', note: 'The `checkout` pods are replaced.' },
      ],
      // Which of the live requests fail: 'none', 'some' or 'all'.
      impact: { customers: 'none', api: 'none' },
      hints: [
        'Look at the status of the `checkout` pods.',
        'Their events name something that they need.',
        'The ConfigMap `checkout` is missing. Its values are in `checkout.env`.',
      ],
      // The shortest path from the ticket to the cause. The test looks for `shows` in the output.
      evidence: [
        {
          run: 'kubectl events --types=Warning',
          shows: 'configmap "checkout" not found',
          note: 'The kubelet can’t build the container’s environment.',
        },
      ],
      explanation:
        'A container’s environment is read once, when it starts. The running pods didn’t notice ' +
        'that the ConfigMap was gone, but their replacements couldn’t start.',
      // The debrief's diagram.
      view: 'workloads',
      highlight: ['Deployment/checkout'],
      fix: ['kubectl create configmap checkout --from-env-file=checkout.env'],
      // The check runs this after a fix works, and then tests everything again.
      restart: {
        title: 'Replacing the `checkout` pods',
        run: ['kubectl delete pods -l app=checkout'],
      },
      prevention: 'Deploy a ConfigMap together with its workload, from version control.',
      // The test makes sure that the check rejects these.
      wrongFixes: [{ run: ['kubectl set env deployment/checkout CURRENCY-'], verdict: 'refused' }],
    },
  ],
};
