import { checklistStep } from '../kit/checklists/steps.ts';
import { manifestTask, shown } from '../kit/checklists/task-text.ts';
import type { LessonText, StepText } from '../kit/definition/steps.ts';

const NODES = 'https://lb:6443/api/v1/nodes';
const AS_ALICE = 'kubectl get nodes --as alice';
const CREATE_HOURS = 'kubectl create configmap opening-hours';
const RUN_DEMO = 'kubectl run demo --image=nginx --dry-run=server -o yaml';

const stages: Pick<StepText, 'highlight' | 'showsApiStages' | 'view'> = {
  view: 'apiserver',
  highlight: ['kube-apiserver'],
  showsApiStages: true,
};

export const words: LessonText = {
  id: 'apiserver',
  title: 'Send requests to the API server',
  summary:
    'Test authentication, grant access with RBAC, send an invalid object and watch for ' +
    'changes. Then stop the API server.',
  minutes: 40,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'stranger',
      title: 'Send a request without credentials',
      ...stages,
      tasks: [
        {
          text: 'List the nodes with `kubectl`, and see which stages the request passes.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get nodes',
        },
        {
          ...shown('Send the same request yourself', `curl -k ${NODES}`),
          hint: '`lb` is the load balancer in front of the API server.',
          prints: 'system:anonymous',
        },
      ],
      done: 'the API server identified you as `system:anonymous` and returned 403.',
    }),
    checklistStep({
      id: 'wrong-proof',
      title: 'Send an invalid token',
      ...stages,
      tasks: [
        {
          text: 'Repeat the `curl` with a made-up token, and see how far it gets.',
          hint: 'Add the header above, with any word as the token.',
          command: `curl -k -H 'Authorization: Bearer let-me-in' ${NODES}`,
          prints: 'Unauthorized',
        },
        {
          ...shown('Find out who `kubectl` authenticates as', 'kubectl auth whoami'),
          hint: 'Permissions can be granted to the username, or to one of the groups.',
          prints: 'kubernetes-admin',
        },
      ],
      done: 'authentication failed, so the API server returned 401.',
    }),
    checklistStep({
      id: 'right',
      title: 'Grant access with RBAC',
      ...stages,
      tasks: [
        {
          ...shown('Impersonate her, as an administrator can', AS_ALICE),
          hint: 'The error names the verb and the resource that she lacks.',
          fails: 'forbidden',
        },
        {
          ...shown(
            'Create a role',
            'kubectl create clusterrole node-reader --verb=get,list --resource=nodes',
          ),
          hint: '`get` reads one object by name, and `list` reads all of them.',
        },
        {
          ...shown(
            'Bind it',
            'kubectl create clusterrolebinding alice-reads-nodes --clusterrole=node-reader ' +
              '--user=alice',
          ),
          hint: 'A role grants nothing until it’s bound.',
        },
        {
          text: 'Try again as Alice, and find the binding that lets her through.',
          hint: 'Repeat the first command, and read the authorization stage.',
          command: AS_ALICE,
          prints: 'worker-1',
        },
      ],
      done: 'the role defines the permission, and the binding grants it to Alice.',
    }),
    checklistStep({
      id: 'checked',
      title: 'Test validation',
      ...stages,
      tasks: [
        {
          ...shown('Try an odd name', 'kubectl create configmap Opening_Hours'),
          hint: 'The error says which characters a name can have.',
          fails: 'is invalid',
        },
        {
          text: 'Create it with a name that the API server accepts.',
          hint: 'Use lowercase letters and hyphens.',
          command: CREATE_HOURS,
        },
        {
          text: 'Create it a second time, and see which stage rejects that.',
          hint: 'Repeat the command.',
          command: 'kubectl create cm opening-hours',
          fails: 'already exists',
        },
      ],
      done: 'the invalid object never reached etcd, and the duplicate did.',
    }),
    checklistStep({
      id: 'admission',
      edition: 3,
      title: 'See admission at work',
      ...stages,
      tasks: [
        {
          ...shown('See what’s added to a pod', `${RUN_DEMO} | grep -i serviceaccount`),
          hint: 'With `--dry-run=client`, which never asks the API server, none of this appears.',
          prints: 'serviceAccountName: default',
        },
        {
          text: 'Create a ConfigMap in a namespace that doesn’t exist. Which plugin rejects it?',
          hint: '`-n NAME` chooses the namespace.',
          command: 'kubectl create configmap lost -n missing',
          fails: 'not found',
        },
      ],
      done: 'admission changed one object and rejected another.',
    }),
    checklistStep({
      id: 'watch',
      title: 'Watch ConfigMaps',
      ...stages,
      tasks: [
        {
          ...shown('Watch in the background', 'kubectl get configmaps --watch &', 1),
          hint: 'The `&` gives you the prompt back while the command keeps running.',
        },
        {
          text: 'Create another ConfigMap.',
          hint: 'Give it a new name.',
          command: 'kubectl create configmap menu',
          prints: 'menu',
        },
        {
          ...shown('End the watch', 'kill %%', 1),
          hint: '`%%` is the shell’s latest background job.',
        },
      ],
      done: 'the API server streamed the change to your watch.',
    }),
    checklistStep({
      id: 'shut',
      title: 'Stop the API server, then a container',
      highlight: ['kube-apiserver'],
      tasks: [
        manifestTask(
          'stop',
          'kube-apiserver',
          'Stop `kube-apiserver`, by moving its static pod manifest on `cp-1`.',
        ),
        {
          ...shown('Stop nginx', "ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'", 25),
          hint: 'The inner command finds the container’s ID.',
        },
        {
          text: 'Find out with `curl` whether `http://worker-1/` answers again.',
          hint: 'The node’s name works as a URL.',
          command: 'curl http://worker-1/',
          prints: 'Hello from worker-1',
        },
      ],
      done: 'the kubelet restarted nginx without the API server.',
    }),
    checklistStep({
      id: 'open',
      title: 'Restart the API server',
      highlight: ['kube-apiserver'],
      tasks: [
        manifestTask('start', 'kube-apiserver', 'Start the API server again.'),
        {
          text: 'Check that your ConfigMaps are still there.',
          hint: 'List them.',
          command: 'kubectl get configmaps',
          prints: 'opening-hours',
        },
      ],
      done: 'your ConfigMaps survived, because they’re stored in etcd.',
    }),
    checklistStep({
      id: 'your-turn',
      edition: 2,
      title: 'Grant least privilege',
      isUnguided: true,
      ...stages,
      tasks: [
        {
          text: 'Give `bob` the access that his command needs, and no more.',
          hint:
            'Run his command with `--as bob`. Each error names a verb, a resource and ' +
            'a namespace.',
          moreHints: [
            'It needs `list` and `watch`. A RoleBinding applies only in its own namespace.',
          ],
          solution: [
            'kubectl create role pod-watcher -n kube-system --verb=list,watch --resource=pods',
            'kubectl create rolebinding pod-watcher -n kube-system --role=pod-watcher --user=bob',
            'kubectl auth can-i watch pods -n kube-system --as bob',
          ],
        },
      ],
      done: 'the only thing Bob can do is watch the pods in `kube-system`.',
    }),
  ],
};
