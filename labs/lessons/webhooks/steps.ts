import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const PATCH = 'kubectl patch validatingwebhookconfiguration policy';
const WAIT = 'kubectl wait --for';
const METRICS_API = 'apiservice/v1beta1.metrics.k8s.io';

export const POLICY_SERVER = 'deployment policy-webhook -n policy';
export const STOP_WEBHOOK =
  `kubectl scale ${POLICY_SERVER} --replicas=0; ` +
  'kubectl wait --for=delete pod -l app=policy-webhook -n policy';
export const EXCLUDE = `${PATCH} --patch-file policy/exclude.yaml`;
export const SCALE_METRICS = 'kubectl scale deployment metrics-server -n kube-system --replicas';
export const WAIT_FOR_METRICS = `${WAIT}=condition=Available ${METRICS_API} --timeout=2m`;

function setFailurePolicy(policy: string): string {
  return `${PATCH} -p '{"webhooks":[{"name":"labels.example.com","failurePolicy":"${policy}"}]}'`;
}

const RUN_HINT = 'Use `kubectl run NAME --image=nginx`.';
const APPLY_HINT = 'Use `kubectl apply -f`.';
const inApiServer = { view: 'apiserver', highlight: ['kube-apiserver'] } as const;

export const words: LessonText = {
  id: 'webhooks',
  title: 'Break and recover a webhook and an aggregated API',
  summary:
    'Stop an admission webhook and metrics-server, and see what breaks on all three API servers.',
  minutes: 50,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'validate',
      title: 'Register a validating webhook',
      ...inApiServer,
      tasks: [
        {
          text: 'Register the webhook, which is in `policy/validating.yaml`.',
          hint: APPLY_HINT,
          command: 'kubectl apply -f policy/validating.yaml',
        },
        {
          text: 'Create an nginx pod named `one`, and follow it in the diagram.',
          hint: RUN_HINT,
          command: 'kubectl run one --image=nginx',
          fails: 'denied the request',
        },
        {
          ...shown('Read the configuration', 'grep -v caBundle policy/validating.yaml'),
          hint: '`grep -v` leaves out a long certificate.',
          prints: 'failurePolicy: Fail',
        },
      ],
      done: 'the API server called the webhook, which denied the pod.',
    }),
    checklistStep({
      id: 'mutate',
      title: 'Register a mutating webhook',
      ...inApiServer,
      tasks: [
        {
          text: 'Register the one in `policy/mutating.yaml`.',
          hint: APPLY_HINT,
          command: 'kubectl apply -f policy/mutating.yaml',
        },
        {
          text: 'Try the same pod again.',
          hint: RUN_HINT,
          command: 'kubectl run one --image=nginx',
          prints: 'created',
        },
        {
          text: 'Look at its labels.',
          isSpoiler: true,
          hint: '`kubectl get` has a `--show-labels` flag.',
          command: 'kubectl get pod one --show-labels',
          prints: 'team=unassigned',
        },
      ],
      done: 'the mutating webhook added the label before validation.',
    }),
    checklistStep({
      id: 'fail-closed',
      title: 'Stop the webhook',
      ...inApiServer,
      tasks: [
        {
          text: 'Scale the Deployment `policy-webhook`, in `policy`, to zero.',
          hint: 'Use `kubectl scale`, with `-n policy`.',
          command: `kubectl scale ${POLICY_SERVER} --replicas=0`,
          waitSeconds: 10,
          solution: [STOP_WEBHOOK],
        },
        {
          text: 'Create a pod named `two`, with the label `team=shop`.',
          hint: '`kubectl run` takes labels with `-l`.',
          command: 'kubectl run two --image=nginx -l team=shop',
          fails: 'failed calling webhook',
        },
        {
          ...shown('Ask the API server whether it’s healthy', 'kubectl get --raw /readyz; echo'),
          hint: 'Load balancers and probes ask the same question.',
          prints: 'ok',
        },
      ],
      done: 'with `Fail`, a healthy API server rejects what it can’t check.',
    }),
    checklistStep({
      id: 'fail-open',
      title: 'Fail open',
      ...inApiServer,
      tasks: [
        {
          text: 'Change the validating webhook’s `failurePolicy` to `Ignore`.',
          hint: 'Use `kubectl edit validatingwebhookconfiguration policy`, or a patch.',
          command: setFailurePolicy('Ignore'),
        },
        {
          text: 'Create the pod `two`, without a `team` label.',
          hint: RUN_HINT,
          command: 'kubectl run two --image=nginx',
          prints: 'created',
        },
        {
          text: 'Go back to `Fail`.',
          hint: 'Make the same change in reverse.',
          command: setFailurePolicy('Fail'),
        },
      ],
      done: 'with `Ignore`, a pod got in without being checked.',
    }),
    checklistStep({
      id: 'deadlock',
      title: 'Try to start the webhook',
      ...inApiServer,
      tasks: [
        {
          text: 'Scale `policy-webhook` back to two replicas.',
          hint: 'Use `kubectl scale`, with `-n policy`.',
          ...typed(`kubectl scale ${POLICY_SERVER} --replicas=2`, 2),
        },
        {
          text: 'Check on its pods.',
          hint: 'List the pods in `policy`.',
          command: 'kubectl get pods -n policy',
          prints: 'No resources found',
        },
        {
          text: 'Find out why the webhook has no pods.',
          isSpoiler: true,
          hint: 'A pod that was never created has no events, but its ReplicaSet does.',
          command: 'kubectl events -n policy --types=Warning | tail -n 1',
          prints: 'FailedCreate',
        },
      ],
      done: 'the webhook blocked the creation of its own pods.',
    }),
    checklistStep({
      id: 'recover',
      title: 'Break the deadlock',
      ...inApiServer,
      tasks: [
        {
          text: 'Save a copy of the ValidatingWebhookConfiguration.',
          hint: 'Get it with `-o yaml`, and redirect that to a file.',
          command: 'kubectl get validatingwebhookconfiguration policy -o yaml > saved.yaml',
        },
        {
          ...shown('Exclude `policy` and `kube-system`', EXCLUDE),
          hint: 'Read `policy/exclude.yaml` to see the selector.',
        },
        {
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
        },
        {
          text: 'Find the pods that have no `team` label.',
          hint: "The selector `'!team'` matches them.",
          command: "kubectl get pods -l '!team'",
          prints: 'two',
        },
      ],
      done: 'the webhook still fails closed, but it can’t block its own pods.',
    }),
    checklistStep({
      id: 'aggregate',
      title: 'Install metrics-server',
      ...inApiServer,
      tasks: [
        {
          ...shown('Ask for the nodes’ CPU and memory use', 'kubectl top nodes'),
          hint: 'It’s meant to fail.',
          fails: 'Metrics API not available',
        },
        {
          text: 'Install `metrics-server.yaml`, and give it half a minute to start.',
          hint: APPLY_HINT,
          command: 'kubectl apply -f metrics-server.yaml',
          waitSeconds: 30,
          solution: ['kubectl apply -f metrics-server.yaml', WAIT_FOR_METRICS],
        },
        {
          text: 'Ask again, and follow the request in the diagram.',
          hint: 'Use `kubectl top`, for nodes or pods.',
          command: 'kubectl top node',
          prints: 'worker-1',
        },
      ],
      done: 'the API server proxied your request to metrics-server.',
    }),
    checklistStep({
      id: 'discovery',
      title: 'Stop metrics-server',
      ...inApiServer,
      tasks: [
        {
          text: 'Scale `metrics-server`, in `kube-system`, to zero.',
          hint: 'It’s a Deployment.',
          command: `${SCALE_METRICS}=0`,
          waitSeconds: 10,
          solution: [`${SCALE_METRICS}=0`, `${WAIT}=condition=Available=false ${METRICS_API}`],
        },
        {
          text: 'Delete the namespace `staging`, with `--wait=false`.',
          hint: 'Without that flag, `kubectl delete` waits until the namespace is gone.',
          command: 'kubectl delete namespace staging --wait=false',
          waitSeconds: 10,
          solution: [
            'kubectl get namespace staging || kubectl create namespace staging',
            'kubectl delete namespace staging --wait=false',
            'sleep 10',
          ],
        },
        {
          text: 'Find out what’s holding it up.',
          isSpoiler: true,
          hint: 'Describe the namespace, and read its conditions.',
          command: 'kubectl describe namespace staging',
          prints: 'DiscoveryFailure',
        },
      ],
      done: 'the namespace is stuck in `Terminating`, because discovery fails.',
    }),
    checklistStep({
      id: 'available',
      title: 'Unblock the namespace',
      ...inApiServer,
      tasks: [
        {
          text: 'Find the APIService that isn’t available, and the Service behind it.',
          hint: 'The `Local` ones are served by kube-apiserver itself, so leave them out.',
          command: 'kubectl get apiservices | grep -v Local',
          prints: 'MissingEndpoints',
        },
        {
          text: 'Fix the cause, and wait for `staging` to go.',
          hint:
            'Bring metrics-server back. The namespace controller retries at least ' +
            'once a minute.',
          command: `${SCALE_METRICS}=1`,
          waitSeconds: 60,
          solution: [
            `${SCALE_METRICS}=1`,
            'kubectl wait --for=delete namespace/staging --timeout=3m',
          ],
        },
      ],
      done: 'discovery works again, so the namespace controller could finish.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Repair an add-on',
      isUnguided: true,
      ...inApiServer,
      tasks: [
        {
          ...shown('Install the add-on', 'kubectl apply -f billing.yaml', 5),
          hint: 'Don’t read it yet.',
        },
        {
          text: 'Get it to label a new pod in `default`, and keep the outage from happening again.',
          hint:
            'The error names the webhook and its Service. Does that Service have any ' +
            'pods? Why not?',
          moreHints: [
            'Compare the namespaces that the MutatingWebhookConfiguration `billing` excludes ' +
              'with the one that its server is in.',
            'In `billing.yaml`, change `billing-system` to `billing`, and apply it again. ' +
              'Restart the rollout of `billing-webhook`, then create a pod.',
          ],
          solution: [
            'kubectl get mutatingwebhookconfiguration billing -o yaml > saved-billing.yaml',
            `kubectl patch mutatingwebhookconfiguration billing -p '{"webhooks":[{` +
              '"name":"cost-center.example.com","namespaceSelector":{"matchExpressions":[{' +
              '"key":"kubernetes.io/metadata.name","operator":"NotIn",' +
              `"values":["kube-system","policy","billing"]}]}}]}'`,
            'kubectl rollout restart deployment billing-webhook -n billing',
            'kubectl rollout status deployment billing-webhook -n billing --timeout=1m',
            'sleep 2; kubectl run three --image=nginx; kubectl get pod three --show-labels',
          ],
        },
      ],
      done: 'the add-on labels new pods, and can recover if it loses its own.',
    }),
  ],
};
