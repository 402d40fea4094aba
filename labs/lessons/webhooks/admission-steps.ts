/* Part 1: the steps about admission webhooks. */
import {
  briefly,
  condition,
  exists,
  goal,
  gone,
  look,
  replicas,
  shown,
  typed,
  undoing,
  type Step,
} from '../kit/tasks/index.ts';
import {
  askedForHealth,
  checkRecover,
  DENIED,
  excluded,
  failurePolicy,
  foundCause,
  foundUnlabeled,
  lookedAtPods,
  podWithTeam,
  readConfiguration,
  refusedPod,
  savedCopy,
  scaledToZero,
  teamLabel,
  VALIDATING,
} from './admission.ts';
import {
  APPLY_HINT,
  EXCLUDE,
  inApiServer,
  PATCH,
  POLICY_SERVER,
  STOP_WEBHOOK,
} from './commands.ts';
import {
  DEFAULTS,
  failsClosed,
  findWebhook,
  hasNoPods,
  isDeadlocked,
  isServing,
  isUnrestricted,
} from './queries.ts';
import { starts } from './starts.ts';

function setFailurePolicy(policy: string): string {
  return `${PATCH} -p '{"webhooks":[{"name":"labels.example.com","failurePolicy":"${policy}"}]}'`;
}

const RUN_HINT = 'Use `kubectl run NAME --image=nginx`.';

const needsServer = condition('`policy-webhook` running', (view) => isServing(view, 'policy'));
const needsOutage = condition('`policy-webhook` scaled to zero', hasNoPods);
const needsUnrestricted = condition(
  'the validating webhook set to `Fail` in every namespace',
  isUnrestricted,
);

export const admissionSteps: readonly Step[] = [
  {
    id: 'validate',
    title: 'Register a validating webhook',
    ...inApiServer,
    starts: starts.validate,
    needs: [needsServer, condition('no mutating webhook', (view) => !findWebhook(view, DEFAULTS))],
    tasks: [
      {
        id: 'register',
        text: 'Register the webhook, which is in `policy/validating.yaml`.',
        hint: APPLY_HINT,
        command: 'kubectl apply -f policy/validating.yaml',
        check: exists(VALIDATING),
      },
      {
        id: 'create',
        text: 'Create an nginx pod named `one`, and follow it in the diagram.',
        hint: RUN_HINT,
        command: 'kubectl run one --image=nginx',
        fails: 'denied the request',
        check: refusedPod('one', DENIED, /nginx/, 'Use the image `nginx`.'),
      },
      {
        id: 'read',
        ...shown('Read the configuration', 'grep -v caBundle policy/validating.yaml'),
        hint: '`grep -v` leaves out a long certificate.',
        prints: 'failurePolicy: Fail',
        check: undoing(readConfiguration),
        isAdded: true,
      },
    ],
    done: 'the API server called the webhook, which denied the pod.',
  },
  {
    id: 'mutate',
    title: 'Register a mutating webhook',
    ...inApiServer,
    starts: starts.mutate,
    needs: [needsServer],
    tasks: [
      {
        id: 'register',
        text: 'Register the one in `policy/mutating.yaml`.',
        hint: APPLY_HINT,
        command: 'kubectl apply -f policy/mutating.yaml',
        check: exists('mutatingwebhookconfigurations/policy'),
      },
      {
        id: 'create',
        text: 'Try the same pod again.',
        hint: RUN_HINT,
        command: 'kubectl run one --image=nginx',
        prints: 'created',
        check: podWithTeam('one', 'unassigned'),
      },
      {
        id: 'labels',
        text: 'Look at its labels.',
        isSpoiler: true,
        hint: '`kubectl get` has a `--show-labels` flag.',
        command: 'kubectl get pod one --show-labels',
        prints: 'team=unassigned',
        check: look('pods/one', teamLabel),
        isAdded: true,
      },
    ],
    done: 'the mutating webhook added the label before validation.',
  },
  {
    id: 'fail-closed',
    title: 'Stop the webhook',
    ...inApiServer,
    starts: starts['fail-closed'],
    needs: [condition('the validating webhook set to `Fail`', failsClosed)],
    tasks: [
      {
        id: 'scale',
        text: 'Scale the Deployment `policy-webhook`, in `policy`, to zero.',
        hint: 'Use `kubectl scale`, with `-n policy`.',
        command: `kubectl scale ${POLICY_SERVER} --replicas=0`,
        waitSeconds: 10,
        solution: [STOP_WEBHOOK],
        check: scaledToZero('policy', 'policy-webhook', hasNoPods),
      },
      {
        id: 'create',
        text: 'Create a pod named `two`, with the label `team=shop`.',
        hint: '`kubectl run` takes labels with `-l`.',
        command: 'kubectl run two --image=nginx -l team=shop',
        fails: 'failed calling webhook',
        check: refusedPod('two', 500, /"team": ?"shop"/, 'Give it the label `team=shop`.'),
      },
      {
        id: 'health',
        ...shown('Ask the API server whether it’s healthy', 'kubectl get --raw /readyz; echo'),
        hint: 'Load balancers and probes ask the same question.',
        prints: 'ok',
        check: askedForHealth,
        isAdded: true,
      },
    ],
    done: 'with `Fail`, a healthy API server rejects what it can’t check.',
  },
  {
    id: 'fail-open',
    title: 'Fail open',
    ...inApiServer,
    starts: starts['fail-open'],
    needs: [briefly(exists(VALIDATING)), needsOutage, briefly(gone('pods/two'))],
    tasks: [
      {
        id: 'ignore',
        text: 'Change the validating webhook’s `failurePolicy` to `Ignore`.',
        hint: 'Use `kubectl edit validatingwebhookconfiguration policy`, or a patch.',
        command: setFailurePolicy('Ignore'),
        check: failurePolicy('Ignore'),
      },
      {
        id: 'create',
        text: 'Create the pod `two`, without a `team` label.',
        hint: RUN_HINT,
        command: 'kubectl run two --image=nginx',
        prints: 'created',
        check: podWithTeam('two', undefined),
      },
      {
        id: 'fail',
        text: 'Go back to `Fail`.',
        hint: 'Make the same change in reverse.',
        command: setFailurePolicy('Fail'),
        check: failurePolicy('Fail'),
      },
    ],
    done: 'with `Ignore`, a pod got in without being checked.',
  },
  {
    id: 'deadlock',
    title: 'Try to start the webhook',
    ...inApiServer,
    starts: starts.deadlock,
    needs: [needsUnrestricted, needsOutage],
    tasks: [
      {
        id: 'scale',
        text: 'Scale `policy-webhook` back to two replicas.',
        hint: 'Use `kubectl scale`, with `-n policy`.',
        ...typed(`kubectl scale ${POLICY_SERVER} --replicas=2`, 2),
        check: replicas('policy:deployments/policy-webhook', 2),
      },
      {
        id: 'pods',
        text: 'Check on its pods.',
        hint: 'List the pods in `policy`.',
        command: 'kubectl get pods -n policy',
        prints: 'No resources found',
        check: lookedAtPods,
        isOptional: true,
        isAdded: true,
      },
      {
        id: 'cause',
        text: 'Find out why the webhook has no pods.',
        isSpoiler: true,
        hint: 'A pod that was never created has no events, but its ReplicaSet does.',
        command: 'kubectl events -n policy --types=Warning | tail -n 1',
        prints: 'FailedCreate',
        check: foundCause,
        isAdded: true,
      },
    ],
    done: 'the webhook blocked the creation of its own pods.',
  },
  {
    id: 'recover',
    title: 'Break the deadlock',
    ...inApiServer,
    starts: starts.recover,
    needs: [briefly(condition('the webhook blocking its own pods', isDeadlocked))],
    tasks: [
      {
        id: 'save',
        text: 'Save a copy of the ValidatingWebhookConfiguration.',
        hint: 'Get it with `-o yaml`, and redirect that to a file.',
        command: 'kubectl get validatingwebhookconfiguration policy -o yaml > saved.yaml',
        check: savedCopy,
        isOptional: true,
      },
      {
        id: 'exclude',
        ...shown('Exclude `policy` and `kube-system`', EXCLUDE),
        hint: 'Read `policy/exclude.yaml` to see the selector.',
        check: excluded,
      },
      {
        id: 'restart',
        text: 'Get the webhook’s pods running.',
        hint:
          'The ReplicaSet controller backs off for minutes after a failure. `kubectl rollout ' +
          'restart` makes a new ReplicaSet, which tries at once.',
        command: `kubectl rollout restart ${POLICY_SERVER}`,
        solution: [
          `kubectl rollout restart ${POLICY_SERVER}`,
          `kubectl rollout status ${POLICY_SERVER} --timeout=1m`,
          'sleep 2',
        ],
        check: goal(checkRecover),
      },
      {
        id: 'unlabeled',
        text: 'Find the pods that have no `team` label.',
        hint: "The selector `'!team'` matches them.",
        command: "kubectl get pods -l '!team'",
        prints: 'two',
        check: foundUnlabeled,
        isAdded: true,
      },
    ],
    done: 'the webhook still fails closed, but it can’t block its own pods.',
  },
];
