import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { manifestTask, shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const MANIFESTS = '/etc/kubernetes/manifests';
const LIST = 'kubectl get pods -l app=shop';
const RUNNING = `${LIST} --field-selector=status.phase=Running`;
const SAVE_IP = `ip=$(${RUNNING} -o jsonpath='{.items[0].status.podIP}')`;
const WRITE_BLOG =
  'kubectl create deployment blog --image=nginx --dry-run=client -o yaml > blog.yaml';

export const words: LessonText = {
  id: 'wish',
  title: 'Stop the control plane',
  summary:
    'Create a Deployment, then stop the scheduler, the controller manager and the API server ' +
    'one at a time to see what each of them does.',
  minutes: 30,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'wish',
      title: 'Create a Deployment',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      tasks: [
        {
          ...shown(
            'Ask for three replicas',
            'kubectl create deployment shop --image=nginx --replicas=3',
            5,
          ),
          hint: 'Select the command to put it in the terminal, then press Enter.',
          isTraced: true,
        },
        {
          ...shown('Check that they’re running', 'kubectl get pods'),
          hint: 'Read the `STATUS` column.',
          prints: 'shop-',
        },
      ],
      done: 'one command, and three pods are running.',
    }),
    checklistStep({
      id: 'no-node',
      title: 'Stop the scheduler and scale up',
      view: 'workloads',
      highlight: ['kube-scheduler'],
      tasks: [
        {
          ...shown('Stop the scheduler', `ssh cp-1 mv ${MANIFESTS}/kube-scheduler.yaml /root/`, 10),
          hint: '`ssh cp-1` runs the rest of the line on the control-plane node.',
        },
        {
          ...shown('Scale up', 'kubectl scale deployment shop --replicas=4', 5),
          hint: 'The diagram traces how far the change gets.',
          isTraced: true,
        },
        {
          text: 'List the pods again.',
          hint: 'Use `kubectl get pods`. `-l app=shop` selects only those with that label.',
          command: LIST,
          prints: 'Pending',
        },
      ],
      done: 'the new pod exists, but it stays `Pending` without a node.',
    }),
    checklistStep({
      id: 'unnoticed',
      title: 'Stop the controller manager and delete a pod',
      view: 'workloads',
      highlight: ['kube-controller-manager'],
      tasks: [
        manifestTask(
          'stop',
          'kube-controller-manager',
          'Stop `kube-controller-manager` the same way.',
        ),
        {
          text: 'Delete one of the running `shop` pods.',
          hint: 'Use `kubectl delete pod` with a name from the list. Tab completes it.',
          command: 'kubectl delete pod POD',
          solution: [`kubectl delete $(${RUNNING} -o name | head -n 1)`, 'sleep 5'],
        },
        {
          text: 'Count the pods that are left.',
          hint: 'List them again.',
          command: LIST,
          prints: 'Pending',
        },
      ],
      done: 'a pod is missing, and nothing replaces it.',
    }),
    checklistStep({
      id: 'visitor',
      title: 'Stop the API server and curl a pod',
      view: 'architecture',
      highlight: ['kube-apiserver'],
      tasks: [
        {
          text: 'Find a `shop` pod’s IP with `kubectl get pods -o wide`, and `curl` it.',
          hint: 'Run `curl` with an address from the `IP` column.',
          command: 'curl POD_IP',
          solution: [SAVE_IP, 'curl $ip'],
        },
        manifestTask('stop', 'kube-apiserver', 'Stop `kube-apiserver`.'),
        {
          text: 'See whether `kubectl` still works.',
          hint: 'List the pods.',
          command: 'kubectl get pods',
          fails: 'EOF',
        },
        {
          text: 'Curl the same pod again.',
          hint: 'The up arrow brings back earlier commands.',
          command: 'curl POD_IP',
          solution: ['curl $ip'],
          prints: 'Welcome to nginx!',
        },
      ],
      done: '`kubectl` fails, but the pod still serves requests.',
    }),
    checklistStep({
      id: 'back',
      title: 'Restart all three components',
      view: 'workloads',
      highlight: ['Deployment/shop'],
      tasks: [
        {
          text: 'Move the three manifests back.',
          hint:
            'They belong in `/etc/kubernetes/manifests/`. The steps so far put them ' +
            'in `/root/`.',
          ...typed(`ssh cp-1 'mv /root/kube-*.yaml ${MANIFESTS}/'`, 60),
          waitSeconds: 20,
        },
        {
          text: 'Count the running pods.',
          hint: 'List them again.',
          command: LIST,
          prints: 'Running',
        },
      ],
      done: 'the cluster reconciled by itself, and every replica is running.',
    }),
    checklistStep({
      id: 'manifest',
      edition: 3,
      title: 'Apply a manifest',
      view: 'workloads',
      highlight: ['Deployment/blog'],
      tasks: [
        {
          ...shown('Write a manifest', WRITE_BLOG),
          hint: '`--dry-run=client -o yaml` prints the object instead of creating it.',
        },
        {
          text: 'Edit `blog.yaml` to ask for two replicas, and save it.',
          hint: 'Change `replicas` under `spec`.',
          command: "sed -i 's/replicas: 1/replicas: 2/' blog.yaml",
        },
        { ...shown('Apply it', 'kubectl apply -f blog.yaml', 5), hint: '`-f` names a file.' },
        {
          text: 'Get the Deployment back as YAML, and find what Kubernetes added at the end.',
          hint: '`kubectl get` takes `-o yaml` too.',
          command: 'kubectl get deployment blog -o yaml',
          prints: 'readyReplicas: 2',
        },
      ],
      done: 'you wrote the spec, and Kubernetes reported the status.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Freeze a scale-up',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Deployment/news'],
      tasks: [
        {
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
        },
      ],
      done: 'each replica got only as far as the running components could take it.',
    }),
  ],
};
