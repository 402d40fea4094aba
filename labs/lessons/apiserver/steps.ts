import { some } from '../../observers/account/facts.ts';
import { withoutConfigMap } from '../kit/checks/api-objects.ts';
import type { Focus } from '../kit/definition/focus.ts';
import type { StepText } from '../kit/definition/steps.ts';
import { asSpecified } from '../kit/starts/specs.ts';
import { answering, keyExists, manifestMoved } from '../kit/starts/starts.ts';
import {
  component,
  declareLab,
  exists,
  goal,
  look,
  manifestTask,
  sent,
  shown,
} from '../kit/tasks/index.ts';
import { answeredAgain, ownConfigMaps, stoppedNginx } from './outage.ts';
import { allowed, bound, forbidden, roleCreated } from './rbac.ts';
import { admitted, anonymous, badToken, duplicate, identity, noNamespace } from './requests.ts';
import { watchEnded, watching } from './watch.ts';
import { checkYourTurn, yourTurnStarts } from './your-turn.ts';

const NODES = 'https://lb:6443/api/v1/nodes';
const AS_ALICE = 'kubectl get nodes --as alice';
const CREATE_HOURS = 'kubectl create configmap opening-hours';
const RUN_DEMO = 'kubectl run demo --image=nginx --dry-run=server -o yaml';

const stages: Pick<StepText, 'highlight' | 'showsApiStages' | 'view'> = {
  view: 'apiserver',
  highlight: ['kube-apiserver'],
  showsApiStages: true,
};

const hours = keyExists(
  '/registry/configmaps/default/opening-hours',
  'kubectl create configmap opening-hours --from-literal=monday=9-17',
);

const role = asSpecified({
  key: '/registry/clusterroles/node-reader',
  target: 'clusterrole node-reader',
  fields: { 'rules.0.resources': ['nodes'], 'rules.0.verbs': ['get', 'list'] },
});
const binding = asSpecified({
  key: '/registry/clusterrolebindings/alice-reads-nodes',
  target: 'clusterrolebinding alice-reads-nodes',
  fields: { 'roleRef.name': 'node-reader', 'subjects.0.kind': 'User', 'subjects.0.name': 'alice' },
});

const REQUEST_PATH: Focus = ['kube-apiserver', 'etcd', 'haproxy'];
const OUTAGE: Focus = ['kube-apiserver', 'etcd', 'kubelet', 'containerd', 'pods'];

export const lab = declareLab({
  id: 'apiserver',
  title: 'Send requests to the API server',
  summary:
    'Test authentication, grant access with RBAC, send an invalid object and watch for ' +
    'changes. Then stop the API server.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'stranger',
      title: 'Send a request without credentials',
      ...stages,
      view: 'architecture',
      keyView: 'apiserver',
      focus: REQUEST_PATH,
      essentialAction: 'curl',
      tasks: [
        {
          id: 'kubectl',
          text: 'List the nodes with `kubectl`, and see which stages the request passes.',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get nodes',
          check: look('nodes'),
          isOptional: true,
        },
        {
          id: 'curl',
          ...shown('Send the same request yourself', `curl -k ${NODES}`),
          hint: '`lb` is the load balancer in front of the API server.',
          prints: 'system:anonymous',
          marks: ['system:anonymous', '403'],
          isKeyMoment: true,
          check: anonymous,
        },
      ],
      done: 'the API server identified you as `system:anonymous` and returned 403.',
    },
    {
      id: 'wrong-proof',
      title: 'Send an invalid token',
      ...stages,
      focus: REQUEST_PATH,
      essentialAction: 'Bearer',
      asserts: [some('apiRequest', { status: 401 })],
      tasks: [
        {
          id: 'token',
          text: 'Repeat the `curl` with a made-up token, and see how far it gets.',
          hint: 'Add the header above, with any word as the token.',
          command: `curl -k -H 'Authorization: Bearer let-me-in' ${NODES}`,
          prints: 'Unauthorized',
          marks: ['401'],
          isKeyMoment: true,
          check: badToken,
        },
        {
          id: 'whoami',
          ...shown('Find out who `kubectl` authenticates as', 'kubectl auth whoami'),
          hint: 'Permissions can be granted to the username, or to one of the groups.',
          prints: 'kubernetes-admin',
          marks: ['kubernetes-admin', 'system:authenticated'],
          check: identity,
        },
      ],
      done: 'authentication failed, so the API server returned 401.',
    },
    {
      id: 'right',
      title: 'Grant access with RBAC',
      ...stages,
      focus: REQUEST_PATH,
      starts: [role, binding],
      essentialAction: 'create clusterrole ',
      tasks: [
        {
          id: 'impersonate',
          ...shown('Impersonate her, as an administrator can', AS_ALICE),
          hint: 'The error names the verb and the resource that she lacks.',
          fails: 'forbidden',
          marks: ['Forbidden'],
          check: forbidden,
          isOptional: true,
        },
        {
          id: 'role',
          ...shown(
            'Create a role',
            'kubectl create clusterrole node-reader --verb=get,list --resource=nodes',
          ),
          hint: '`get` reads one object by name, and `list` reads all of them.',
          check: roleCreated,
        },
        {
          id: 'bind',
          ...shown(
            'Bind it',
            'kubectl create clusterrolebinding alice-reads-nodes --clusterrole=node-reader ' +
              '--user=alice',
          ),
          hint: 'A role grants nothing until it’s bound.',
          marks: [],
          check: bound,
        },
        {
          id: 'retry',
          text: 'Try again as Alice, and find the binding that lets her through.',
          hint: 'Repeat the first command, and read the authorization stage.',
          command: AS_ALICE,
          prints: 'worker-1',
          marks: [],
          isKeyMoment: true,
          check: allowed,
        },
      ],
      done: 'the role defines the permission, and the binding grants it to Alice.',
    },
    {
      id: 'checked',
      title: 'Test validation',
      ...stages,
      focus: REQUEST_PATH,
      starts: [withoutConfigMap('opening-hours')],
      essentialAction: 'Opening_Hours',
      tasks: [
        {
          id: 'invalid',
          ...shown('Try an odd name', 'kubectl create configmap Opening_Hours'),
          hint: 'The error says which characters a name can have.',
          fails: 'is invalid',
          marks: ['is invalid'],
          check: sent('create', 'configmaps', { status: 422 }),
        },
        {
          id: 'valid',
          text: 'Create it with a name that the API server accepts.',
          hint: 'Use lowercase letters and hyphens.',
          command: CREATE_HOURS,
          marks: [],
          check: sent('create', 'configmaps'),
        },
        {
          id: 'duplicate',
          text: 'Create it a second time, and see which stage rejects that.',
          hint: 'Repeat the command.',
          command: 'kubectl create cm opening-hours',
          fails: 'already exists',
          marks: ['already exists'],
          isKeyMoment: true,
          check: duplicate,
        },
      ],
      done: 'the invalid object never reached etcd, and the duplicate did.',
    },
    {
      id: 'admission',
      edition: 3,
      title: 'See admission at work',
      ...stages,
      focus: REQUEST_PATH,
      essentialAction: '-n missing',
      tasks: [
        {
          id: 'dry-run',
          ...shown('See what’s added to a pod', `${RUN_DEMO} | grep -i serviceaccount`),
          hint: 'With `--dry-run=client`, which never asks the API server, none of this appears.',
          prints: 'serviceAccountName: default',
          marks: ['serviceAccountName: default'],
          check: admitted,
        },
        {
          id: 'namespace',
          text: 'Create a ConfigMap in a namespace that doesn’t exist. Which plugin rejects it?',
          hint: '`-n NAME` chooses the namespace.',
          command: 'kubectl create configmap lost -n missing',
          fails: 'not found',
          marks: ['namespaces "missing" not found'],
          isKeyMoment: true,
          check: noNamespace,
        },
      ],
      done: 'admission changed one object and rejected another.',
    },
    {
      id: 'watch',
      title: 'Watch ConfigMaps',
      ...stages,
      focus: REQUEST_PATH,
      starts: [hours, withoutConfigMap('menu')],
      needs: [],
      essentialAction: '--watch',
      tasks: [
        {
          id: 'watch',
          ...shown('Watch in the background', 'kubectl get configmaps --watch &', 1),
          hint: 'The `&` gives you the prompt back while the command keeps running.',
          marks: [],
          check: watching,
        },
        {
          id: 'create',
          text: 'Create another ConfigMap.',
          hint: 'Give it a new name.',
          command: 'kubectl create configmap menu',
          solution: ['kubectl create configmap menu', 'sleep 1'],
          prints: 'menu',
          marks: ['menu'],
          isKeyMoment: true,
          check: sent('create', 'configmaps'),
        },
        {
          id: 'end',
          ...shown('End the watch', 'kill %%', 1),
          hint: '`%%` is the shell’s latest background job.',
          check: watchEnded,
        },
      ],
      done: 'the API server streamed the change to your watch.',
    },
    {
      id: 'shut',
      title: 'Stop the API server, then a container',
      highlight: ['kube-apiserver'],
      focus: OUTAGE,
      starts: [hours, answering],
      needs: [exists('pods/web-1')],
      essentialAction: 'crictl stop',
      tasks: [
        {
          id: 'stop',
          ...manifestTask(
            'stop',
            'kube-apiserver',
            'Stop `kube-apiserver`, by moving its static pod manifest on `cp-1`.',
          ),
        },
        {
          id: 'crash',
          ...shown('Stop nginx', "ssh worker-1 'crictl stop $(crictl ps --name nginx -q)'", 25),
          hint: 'The inner command finds the container’s ID.',
          marks: [],
          check: stoppedNginx,
        },
        {
          id: 'curl',
          text: 'Find out with `curl` whether `http://worker-1/` answers again.',
          hint: 'The node’s name works as a URL.',
          command: 'curl http://worker-1/',
          prints: 'Hello from worker-1',
          marks: ['Hello from worker-1'],
          isKeyMoment: true,
          check: answeredAgain,
        },
      ],
      done: 'the kubelet restarted nginx without the API server.',
    },
    {
      id: 'open',
      title: 'Restart the API server',
      highlight: ['kube-apiserver', 'etcd'],
      focus: ['kube-apiserver', 'etcd'],
      starts: [hours, manifestMoved('cp-1', 'kube-apiserver')],
      needs: [component('kube-apiserver', 'stopped', 'cp-1')],
      essentialAction: 'mv /root/',
      tasks: [
        { id: 'start', ...manifestTask('start', 'kube-apiserver', 'Start the API server again.') },
        {
          id: 'list',
          text: 'Check that your ConfigMaps are still there.',
          hint: 'List them.',
          command: 'kubectl get configmaps',
          prints: 'opening-hours',
          marks: ['menu', 'opening-hours'],
          isKeyMoment: true,
          check: look('configmaps', ownConfigMaps, { isAnyEnough: true }),
        },
      ],
      done: 'your ConfigMaps survived, because they’re stored in etcd.',
    },
    {
      id: 'your-turn',
      edition: 2,
      title: 'Grant least privilege',
      isUnguided: true,
      ...stages,
      starts: yourTurnStarts,
      essentialAction: 'create role ',
      tasks: [
        {
          id: 'grant',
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
            'kubectl get pods -n kube-system --watch --as bob --request-timeout=3s',
          ],
          check: goal(checkYourTurn),
        },
      ],
      done: 'the only thing Bob can do is watch the pods in `kube-system`.',
    },
  ],
});

export const { words } = lab;
