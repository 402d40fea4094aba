import {
  briefly,
  condition,
  declareLab,
  exists,
  goal,
  look,
  output,
  ran,
  shown,
  waitUntil,
} from '../kit/tasks/index.ts';
import { admissionSteps } from './admission-steps.ts';
import { admitsPodsIn, scaledToZero } from './admission.ts';
import {
  checkAvailable,
  discoveryFailure,
  stagingStuck,
  unavailableService,
} from './aggregation.ts';
import {
  API_SERVICE,
  APPLY_HINT,
  inApiServer,
  SCALE_METRICS,
  WAIT,
  WAIT_FOR_METRICS,
} from './commands.ts';
import { isMetricsApiAvailable, isStuck } from './queries.ts';
import { starts } from './starts.ts';
import { checkYourTurn } from './your-turn.ts';

const METRICS = 'apiservices/v1beta1.metrics.k8s.io';
const TOP = /kubectl top (no|po)/;

export const lab = declareLab({
  id: 'webhooks',
  title: 'Break and recover a webhook and an aggregated API',
  summary: 'Stop an admission webhook and metrics-server, and see what breaks.',
  minutes: 55,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    ...admissionSteps,
    {
      id: 'aggregate',
      title: 'Install metrics-server',
      ...inApiServer,
      focus: ['kube-apiserver', 'pods'],
      starts: starts.aggregate,
      needs: [admitsPodsIn('kube-system')],
      essentialAction: 'kubectl apply',
      tasks: [
        {
          id: 'top',
          ...shown('Ask for the nodes’ CPU and memory use', 'kubectl top nodes'),
          hint: 'It’s meant to fail.',
          fails: 'Metrics API not available',
          marks: ['Metrics API not available'],
          check: ran({ by: TOP, fails: /Metrics API not available/ }),
          isOptional: true,
        },
        {
          id: 'install',
          text: 'Install `metrics-server.yaml`, and give it half a minute to start.',
          hint: APPLY_HINT,
          command: 'kubectl apply -f metrics-server.yaml',
          waitSeconds: 30,
          solution: ['kubectl apply -f metrics-server.yaml', WAIT_FOR_METRICS],
          marks: ['v1beta1.metrics.k8s.io'],
          check: [exists(METRICS), waitUntil(isMetricsApiAvailable)],
        },
        {
          id: 'top-again',
          text: 'Ask again, and follow the request in the diagram.',
          hint: 'Use `kubectl top`, for nodes or pods.',
          command: 'kubectl top node',
          prints: 'worker-1',
          marks: [],
          isKeyMoment: true,
          check: output({ by: TOP, what: 'any CPU or memory use', shows: /\d(m|Mi)\b/ }),
        },
      ],
      done: 'the API server proxied your request to metrics-server.',
    },
    {
      id: 'discovery',
      title: 'Stop metrics-server',
      ...inApiServer,
      focus: ['kube-apiserver', 'pods'],
      starts: starts.discovery,
      needs: [exists(METRICS)],
      essentialAction: '--replicas=0',
      tasks: [
        {
          id: 'scale',
          text: 'Scale `metrics-server`, in `kube-system`, to zero.',
          hint: 'It’s a Deployment.',
          command: `${SCALE_METRICS}=0`,
          waitSeconds: 10,
          solution: [`${SCALE_METRICS}=0`, `${WAIT}=condition=Available=false ${API_SERVICE}`],
          check: scaledToZero(
            'kube-system',
            'metrics-server',
            (view) => !isMetricsApiAvailable(view),
          ),
        },
        {
          id: 'delete',
          text: 'Delete the namespace `staging`, with `--wait=false`.',
          hint: 'Without that flag, `kubectl delete` waits until the namespace is gone.',
          command: 'kubectl delete namespace staging --wait=false',
          waitSeconds: 10,
          solution: [
            'kubectl get namespace staging || kubectl create namespace staging',
            'kubectl delete namespace staging --wait=false',
            'sleep 10',
          ],
          check: stagingStuck,
        },
        {
          id: 'cause',
          text: 'Find out what’s holding it up.',
          isSpoiler: true,
          answersPrediction: true,
          hint: 'Describe the namespace, and read its conditions.',
          command: 'kubectl describe namespace staging',
          prints: 'DiscoveryFailure',
          marks: ['Terminating', 'NamespaceDeletionDiscoveryFailure', 'metrics.k8s.io/v1beta1'],
          isKeyMoment: true,
          check: look('namespaces/staging', discoveryFailure),
          isAdded: true,
        },
      ],
      done: 'the namespace is stuck in `Terminating`, because discovery fails.',
    },
    {
      id: 'available',
      title: 'Unblock the namespace',
      ...inApiServer,
      focus: ['kube-apiserver', 'pods'],
      starts: starts.available,
      needs: [briefly(condition('`metrics-server` down, and `staging` stuck', isStuck))],
      essentialAction: '--replicas=1',
      tasks: [
        {
          id: 'find',
          text: 'Find the APIService that isn’t available, and the Service behind it.',
          hint: 'The `Local` ones are served by kube-apiserver itself, so leave them out.',
          command: 'kubectl get apiservices | grep -v Local',
          prints: 'MissingEndpoints',
          marks: ['False (MissingEndpoints)'],
          check: look(METRICS, unavailableService),
          isOptional: true,
        },
        {
          id: 'fix',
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
          marks: [],
          isKeyMoment: true,
          check: goal(checkAvailable),
        },
      ],
      done: 'discovery works again, so the namespace controller could finish.',
    },
    {
      id: 'your-turn',
      title: 'Repair an add-on',
      isUnguided: true,
      ...inApiServer,
      starts: starts['your-turn'],
      needs: [admitsPodsIn('billing')],
      essentialAction: 'kubectl patch',
      tasks: [
        {
          id: 'install',
          ...shown('Install the add-on', 'kubectl apply -f billing.yaml', 5),
          hint: 'Don’t read it yet.',
          check: exists('mutatingwebhookconfigurations/billing'),
        },
        {
          id: 'repair',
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
          check: goal(checkYourTurn),
        },
      ],
      done: 'the add-on labels new pods, and can recover if it loses its own.',
    },
  ],
});

export const { words } = lab;
