import { withoutDeployment } from '../kit/checks/api-objects.ts';
import { desiredReplicas } from '../kit/checks/checks.ts';
import type { Focus } from '../kit/definition/focus.ts';
import { asSpecified, deploymentSpec, keptIfWorking } from '../kit/starts/specs.ts';
import { ensure, keyExists, manifestMoved } from '../kit/starts/starts.ts';
import {
  apiFails,
  component,
  condition,
  declareLab,
  deployment,
  exists,
  goal,
  look,
  manifestTask,
  replicas,
  shown,
  typed,
} from '../kit/tasks/index.ts';
import { edited, statusSeen, written } from './manifest.ts';
import {
  allStarted,
  countShop,
  curledPod,
  curledSamePod,
  deletedOne,
  number,
  pending,
  seenRunning,
} from './outages.ts';
import { checkYourTurn } from './your-turn.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const LIST = 'kubectl get pods -l app=shop';
const RUNNING = `${LIST} --field-selector=status.phase=Running`;
const SAVE_IP = `ip=$(${RUNNING} -o jsonpath='{.items[0].status.podIP}')`;
const WRITE_BLOG =
  'kubectl create deployment blog --image=nginx --dry-run=client -o yaml > blog.yaml';

const CREATE = 'kubectl create deployment shop --image=nginx --replicas=3';
const START_ALL = `ssh cp-1 'mv /root/kube-*.yaml ${MANIFESTS}/'`;

const spec = deploymentSpec('shop', 'nginx', 3);
const shop = [keptIfWorking(spec), keyExists(spec.key, `${CREATE}; sleep 10`)];
const scheduler = manifestMoved('cp-1', 'kube-scheduler');
const manager = manifestMoved('cp-1', 'kube-controller-manager');
const schedulerStopped = component('kube-scheduler', 'stopped', 'cp-1');

/** With more replicas, the step's scale-up wouldn't add a pod. */
const three = ensure(
  (view) => desiredReplicas(view, 'shop') === 3,
  'kubectl scale deployment shop --replicas=3; sleep 5',
);
const hasThree = condition(
  'the Deployment `shop` at three replicas',
  (view) => desiredReplicas(view, 'shop') === 3,
  'deployments/shop',
);

/** Only the control plane can replace the pods, if the reader has deleted too many. */
const running = (count: number) =>
  ensure((view) => countShop(view) >= count, `${START_ALL}; sleep 60`);
const hasPod = condition('a running `shop` pod', (view) => countShop(view) > 0);

const CONTROL_PLANE: Focus = [
  'kube-apiserver',
  'etcd',
  'kube-scheduler',
  'kube-controller-manager',
];
const POD_PATH: Focus = [...CONTROL_PLANE, 'kubelet', 'containerd', 'pods'];

export const lab = declareLab({
  id: 'wish',
  title: 'Stop the control plane',
  summary:
    'Create a Deployment, then stop the scheduler, the controller manager and the API server ' +
    'one at a time to see what each of them does.',
  minutes: 40,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'wish',
      title: 'Create a Deployment',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      focus: POD_PATH,
      starts: [asSpecified(spec)],
      essentialAction: 'create deployment',
      tasks: [
        {
          id: 'create',
          ...shown('Ask for three replicas', CREATE, 5),
          hint: 'Select the command to put it in the terminal, then press Enter.',
          isTraced: true,
          marks: [],
          check: deployment('shop', { image: 'nginx', replicas: 3 }),
        },
        {
          id: 'list',
          ...shown('Check that they’re running', 'kubectl get pods'),
          hint: 'Read the `STATUS` column.',
          prints: 'shop-',
          marks: ['shop-'],
          isKeyMoment: true,
          check: seenRunning,
        },
      ],
      done: 'one command, and three pods are running.',
    },
    {
      id: 'no-node',
      title: 'Stop the scheduler and scale up',
      view: 'workloads',
      highlight: ['kube-scheduler'],
      focus: POD_PATH,
      starts: [...shop, three],
      needs: [hasThree],
      essentialAction: 'kubectl scale',
      repeats: {
        lab: 'essentials-control-plane',
        step: 'scheduler',
        whatIsNew: 'static pod manifests',
      },
      tasks: [
        {
          id: 'stop',
          ...shown('Stop the scheduler', `ssh cp-1 mv ${MANIFESTS}/kube-scheduler.yaml /root/`, 10),
          hint: '`ssh cp-1` runs the rest of the line on the control-plane node.',
          check: schedulerStopped,
        },
        {
          id: 'scale',
          ...shown('Scale up', 'kubectl scale deployment shop --replicas=4', 5),
          hint: 'The diagram traces how far the change gets.',
          isTraced: true,
          marks: [],
          check: replicas('deployments/shop', 4),
        },
        {
          id: 'list',
          text: 'List the pods again.',
          hint: 'Use `kubectl get pods`. `-l app=shop` selects only those with that label.',
          command: LIST,
          prints: 'Pending',
          marks: ['Pending'],
          isKeyMoment: true,
          check: look('pods/shop-*', pending),
        },
      ],
      done: 'the new pod exists, but it stays `Pending` without a node.',
    },
    {
      id: 'unnoticed',
      title: 'Stop the controller manager and delete a pod',
      view: 'workloads',
      highlight: ['kube-controller-manager'],
      focus: POD_PATH,
      starts: [...shop, running(2), scheduler],
      needs: [exists('deployments/shop'), hasPod, schedulerStopped],
      essentialAction: 'kubectl delete',
      repeats: {
        lab: 'essentials-control-plane',
        step: 'controllers',
        whatIsNew: 'two outages at once',
        isMidExperiment: true,
      },
      tasks: [
        {
          id: 'stop',
          ...manifestTask(
            'stop',
            'kube-controller-manager',
            'Stop `kube-controller-manager` the same way.',
          ),
        },
        {
          id: 'delete',
          text: 'Delete one of the running `shop` pods.',
          hint: 'Use `kubectl delete pod` with a name from the list. Tab completes it.',
          command: 'kubectl delete pod POD',
          solution: [`kubectl delete $(${RUNNING} -o name | head -n 1)`, 'sleep 5'],
          check: deletedOne,
        },
        {
          id: 'count',
          text: 'Count the pods that are left.',
          hint: 'List them again.',
          command: LIST,
          prints: 'Pending',
          marks: ['shop-'],
          isKeyMoment: true,
          check: look('pods/shop-*', number),
        },
      ],
      done: 'a pod is missing, and nothing replaces it.',
    },
    {
      id: 'visitor',
      title: 'Stop the API server and curl a pod',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      focus: [...CONTROL_PLANE, 'haproxy', 'pods'],
      starts: [...shop, running(1), scheduler, manager],
      needs: [hasPod],
      essentialAction: 'kube-apiserver.yaml',
      repeats: {
        lab: 'essentials-control-plane',
        step: 'outage',
        whatIsNew: 'using a pod’s own IP',
        isMidExperiment: true,
      },
      tasks: [
        {
          id: 'curl',
          text: 'Find a `shop` pod’s IP with `kubectl get pods -o wide`, and `curl` it.',
          hint: 'Run `curl` with an address from the `IP` column.',
          command: 'curl POD_IP',
          solution: [SAVE_IP, 'curl $ip'],
          check: curledPod,
        },
        { id: 'stop', ...manifestTask('stop', 'kube-apiserver', 'Stop `kube-apiserver`.') },
        {
          id: 'kubectl',
          text: 'See whether `kubectl` still works.',
          hint: 'List the pods.',
          command: 'kubectl get pods',
          fails: 'EOF',
          marks: ['Unable to connect to the server'],
          check: apiFails(),
        },
        {
          id: 'curl-again',
          text: 'Curl the same pod again.',
          hint: 'The up arrow brings back earlier commands.',
          command: 'curl POD_IP',
          solution: ['curl $ip'],
          prints: 'Welcome to nginx!',
          marks: ['<title>Welcome to nginx!</title>'],
          isKeyMoment: true,
          check: curledSamePod,
        },
      ],
      done: '`kubectl` fails, but the pod still serves requests.',
    },
    {
      id: 'back',
      title: 'Restart all three components',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      focus: POD_PATH,
      starts: [...shop, scheduler, manager, manifestMoved('cp-1', 'kube-apiserver')],
      essentialAction: 'mv /root/',
      repeats: {
        lab: 'essentials-control-plane',
        step: 'outage',
        whatIsNew: 'starting all three at once',
        isMidExperiment: true,
      },
      tasks: [
        {
          id: 'start',
          text: 'Move the three manifests back.',
          hint:
            'They belong in `/etc/kubernetes/manifests/`. The steps so far put them ' +
            'in `/root/`.',
          ...typed(START_ALL, 60),
          waitSeconds: 20,
          check: allStarted,
        },
        {
          id: 'count',
          text: 'Count the running pods.',
          hint: 'List them again.',
          command: LIST,
          prints: 'Running',
          marks: ['Running'],
          isKeyMoment: true,
          check: seenRunning,
        },
      ],
      done: 'the cluster reconciled by itself, and every replica is running.',
    },
    {
      id: 'manifest',
      edition: 3,
      title: 'Apply a manifest',
      view: 'workloads',
      highlight: ['Deployment/blog'],
      focus: POD_PATH,
      starts: [asSpecified(deploymentSpec('blog', 'nginx', 2))],
      essentialAction: 'sed -i',
      tasks: [
        {
          id: 'write',
          ...shown('Write a manifest', WRITE_BLOG),
          hint: '`--dry-run=client -o yaml` prints the object instead of creating it.',
          check: written,
        },
        {
          id: 'edit',
          text: 'Edit `blog.yaml` to ask for two replicas, and save it.',
          hint: 'Change `replicas` under `spec`.',
          command: "sed -i 's/replicas: 1/replicas: 2/' blog.yaml",
          check: edited,
        },
        {
          id: 'apply',
          ...shown('Apply it', 'kubectl apply -f blog.yaml', 5),
          hint: '`-f` names a file.',
          marks: [],
          check: deployment('blog', { image: 'nginx', replicas: 2 }),
        },
        {
          id: 'status',
          text: 'Get the Deployment back as YAML, and find what Kubernetes added at the end.',
          hint: '`kubectl get` takes `-o yaml` too.',
          command: 'kubectl get deployment blog -o yaml',
          prints: 'readyReplicas: 2',
          marks: ['replicas: 2', 'readyReplicas: 2'],
          isKeyMoment: true,
          check: statusSeen,
        },
      ],
      done: 'you wrote the spec, and Kubernetes reported the status.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Freeze a scale-up',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Deployment/news'],
      starts: [withoutDeployment('news')],
      breaks: /kube-(scheduler|controller)/,
      essentialAction: 'kube-controller-manager.yaml',
      tasks: [
        {
          id: 'freeze',
          text: 'Get `news` into that state, so that it stays there by itself.',
          hint:
            'Which component creates a pod, and which gives it a node? Each has to stop at ' +
            'the right time.',
          moreHints: [
            'Start with one replica. Add the others one at a time, and stop a component ' +
              'before each.',
          ],
          solution: [
            'kubectl create deployment news --image=nginx; kubectl rollout status deployment news',
            `ssh cp-1 mv ${MANIFESTS}/kube-scheduler.yaml /root/; sleep 10`,
            'kubectl scale deployment news --replicas=2; sleep 2',
            `ssh cp-1 mv ${MANIFESTS}/kube-controller-manager.yaml /root/; sleep 10`,
            'kubectl scale deployment news --replicas=3; kubectl get pods -l app=news -o wide',
          ],
          check: goal(checkYourTurn),
        },
      ],
      done: 'each replica got only as far as the running components could take it.',
    },
  ],
});

export const { words } = lab;
