import { between, some } from '../../observers/account/facts.ts';
import type { Focus } from '../kit/definition/focus.ts';
import { asSpecified, deploymentSpec } from '../kit/starts/specs.ts';
import { keyExists } from '../kit/starts/starts.ts';
import {
  anyOf,
  briefly,
  condition,
  declareLab,
  deploymentTask,
  exists,
  facts,
  goal,
  look,
  shown,
  typed,
} from '../kit/tasks/index.ts';
import * as deletion from './deletion.ts';
import * as drain from './drain.ts';
import * as starts from './starts.ts';
import * as updates from './updates.ts';

const STATUS = 'kubectl rollout status deployment shop';
const DRAIN = 'kubectl drain worker-1 --ignore-daemonsets --force';
const LIST = 'kubectl get deployments,rs,pods -l app=shop';
const setImage = (tag: string): string => `kubectl set image deployment/shop nginx=nginx:${tag}`;
const setFinalizers = (target: string, value: string): string =>
  `kubectl patch configmap ${target} -p '{"metadata":{"finalizers":${value}}}'`;

const shop = exists('deployments/shop');
const healthy = [starts.schedulable, starts.healthy];

const CONTROLLERS: Focus = ['kube-apiserver', 'kube-controller-manager', 'pods'];

export const lab = declareLab({
  id: 'rollouts',
  title: 'Replace and delete pods safely',
  summary:
    'Update a Deployment, roll back a bad release, drain a node, and find out why a ' +
    'namespace won’t go away.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  teachesPullFailure: true,
  steps: [
    {
      id: 'update',
      title: 'Run a rolling update',
      view: 'workloads',
      inside: 'controllers',
      highlight: ['Deployment/shop', 'kube-controller-manager'],
      focus: CONTROLLERS,
      starts: [starts.schedulable, asSpecified(deploymentSpec('shop', 'nginx:1.27', 4))],
      essentialAction: 'set image',
      tasks: [
        {
          id: 'create',
          ...deploymentTask(
            'shop',
            'nginx:1.27',
            4,
            'Create a Deployment `shop` with four replicas of `nginx:1.27`.',
          ),
        },
        {
          id: 'set-image',
          ...shown('Change the image, and watch the diagram', setImage('1.28'), 15),
          hint: 'The `nginx` before the `=` is the container’s name.',
          marks: [],
          check: updates.updated,
        },
        {
          id: 'events',
          ...shown('Read the sequence', 'kubectl events --for deployment/shop'),
          hint: 'Each event names one of two ReplicaSets.',
          prints: 'from 4 to 3',
          marks: ['from 0 to 1', 'from 4 to 3', 'from 3 to 4', 'from 1 to 0'],
          isKeyMoment: true,
          check: look('deployments/shop', facts.event('the sequence', /Scaled down replica set/)),
        },
      ],
      done: 'a new ReplicaSet has taken over from the old one.',
    },
    {
      id: 'stuck',
      title: 'Deploy a bad image',
      view: 'workloads',
      inside: 'controllers',
      highlight: ['Deployment/shop'],
      focus: CONTROLLERS,
      starts: healthy,
      needs: [shop],
      essentialAction: 'set image',
      tasks: [
        {
          id: 'set-image',
          text: 'Change the image to `nginx:1.82`.',
          hint: 'Use `kubectl set image` again.',
          ...typed(setImage('1.82'), 15),
          check: updates.badImage,
        },
        {
          id: 'list',
          text: 'List the `shop` pods, and compare their statuses.',
          hint: 'Use `kubectl get pods`.',
          command: 'kubectl get pods -l app=shop',
          prints: '0/1',
          marks: ['ImagePullBackOff'],
          isKeyMoment: true,
          check: updates.seePullFailure,
        },
        {
          id: 'status',
          ...shown('Check it as a pipeline would', `${STATUS} --timeout=5s`),
          hint: 'It waits for the rollout, and fails if that doesn’t finish.',
          fails: 'timed out',
          marks: ['timed out'],
          check: updates.seeTimeout,
        },
      ],
      done: 'the new pods can’t start, so the rollout is stuck.',
    },
    {
      id: 'undo',
      title: 'Roll back',
      view: 'workloads',
      inside: 'controllers',
      highlight: ['Deployment/shop'],
      focus: CONTROLLERS,
      starts: [starts.schedulable, starts.badRelease],
      needs: [shop, updates.stuckRollout],
      essentialAction: 'rollout undo',
      tasks: [
        {
          id: 'undo',
          text: 'Return `shop` to its last working revision.',
          hint: '`kubectl rollout undo` goes back one revision, or to the one in `--to-revision`.',
          ...typed('kubectl rollout undo deployment shop', 15),
          marks: [],
          check: updates.rolledBack,
        },
        {
          id: 'list',
          text: 'List the ReplicaSets with their images. Which one has the pods?',
          hint: '`-o wide` adds the images.',
          command: 'kubectl get rs -o wide',
          prints: 'nginx:1.28',
          marks: ['nginx:1.28'],
          isKeyMoment: true,
          check: look('replicasets/shop-*', updates.images),
        },
      ],
      done: 'every replica runs a working image again.',
    },
    {
      id: 'budget',
      edition: 2,
      title: 'Try to drain a node',
      view: 'workloads',
      highlight: ['worker-1'],
      focus: CONTROLLERS,
      starts: [...healthy, starts.onBothWorkers, starts.noBudget],
      needs: [shop, briefly(condition('one of its pods on `worker-1`', drain.hasPodToEvict))],
      essentialAction: 'create pdb',
      tasks: [
        {
          id: 'create',
          ...shown(
            'Create a budget',
            'kubectl create pdb shop --selector=app=shop --min-available=4',
            2,
          ),
          hint: 'The selector says which pods it covers.',
          marks: [],
          check: drain.strictBudget,
        },
        {
          id: 'drain',
          ...shown('Drain the node', `${DRAIN} --timeout=10s`),
          hint: 'Read what it prints for each pod.',
          fails: 'would violate',
          marks: ['would violate', 'pod/web-1 evicted'],
          isKeyMoment: true,
          check: drain.refused,
        },
        {
          id: 'allowed',
          text: 'Find out how many disruptions the budget allows.',
          isSpoiler: true,
          hint: 'List the PodDisruptionBudgets, or `pdb` for short.',
          command: 'kubectl get pdb',
          prints: 'ALLOWED DISRUPTIONS',
          marks: ['ALLOWED DISRUPTIONS', '0'],
          check: look('poddisruptionbudgets/shop', drain.allowedDisruptions),
        },
      ],
      done: 'the budget allows no disruptions, so the drain is blocked.',
    },
    {
      id: 'drain',
      title: 'Drain a node',
      view: 'workloads',
      highlight: ['worker-1'],
      focus: CONTROLLERS,
      starts: [...healthy, starts.strictBudget],
      needs: [
        shop,
        briefly(condition('a budget that allows no disruptions', drain.isStrict)),
        condition('`worker-2` open to pods', drain.hasSpareNode),
      ],
      essentialAction: 'patch pdb',
      asserts: [
        some('node', { name: 'worker-1', isCordoned: true }),
        some('workload', { name: 'shop', hasSlackInBudget: true }),
        // The last eviction uses up the budget until the new pod is ready.
        between(4, Infinity, 'pod', { app: 'shop', node: 'worker-2' }),
      ],
      tasks: [
        {
          id: 'relax',
          text: 'Change the budget so that one pod can be down at a time.',
          hint: 'Delete it and create it with a lower minimum, or use `kubectl edit pdb shop`.',
          ...typed(`kubectl patch pdb shop -p '{"spec":{"minAvailable":3}}'`, 2),
          check: drain.relaxed,
        },
        {
          id: 'drain',
          text: 'Drain `worker-1`, and give it time to finish.',
          hint: 'Repeat the drain with a longer timeout.',
          command: `${DRAIN} --timeout=2m`,
          prints: 'drained',
          marks: ['will retry after 5s', 'evicted', 'drained'],
          isKeyMoment: true,
          check: drain.finished,
        },
        {
          id: 'uncordon',
          text: 'The maintenance is over. Open the node to pods again.',
          hint: 'The drain cordoned it. Use `kubectl uncordon`.',
          ...typed('kubectl uncordon worker-1', 5),
          check: drain.uncordoned,
        },
        {
          id: 'list',
          text: 'See whether any `shop` pods move back.',
          hint: '`-o wide` shows each pod’s node.',
          command: 'kubectl get pods -l app=shop -o wide',
          prints: 'worker-2',
          marks: ['worker-2'],
          check: look('pods/shop-*', facts.podNodes),
        },
      ],
      done: 'the node was drained within the budget.',
    },
    {
      id: 'orphan',
      title: 'Orphan a ReplicaSet',
      view: 'workloads',
      inside: 'controllers',
      highlight: ['kube-controller-manager'],
      focus: CONTROLLERS,
      starts: healthy,
      needs: [briefly(shop)],
      essentialAction: '--cascade',
      tasks: [
        {
          id: 'delete',
          ...shown('Delete only the owner', 'kubectl delete deployment shop --cascade=orphan'),
          hint: 'Without the flag, its pods would go too.',
          marks: [],
          check: deletion.orphaned,
        },
        {
          id: 'list',
          text: 'Find out what’s left of `shop`.',
          hint: 'List the ReplicaSets and the pods.',
          command: LIST,
          prints: 'Running',
          marks: ['replicaset.apps', 'Running'],
          isKeyMoment: true,
          check: anyOf(look('replicasets/shop-*'), look('pods/shop-*')),
        },
      ],
      done: 'the ReplicaSet and its pods outlived their Deployment.',
    },
    {
      id: 'adopt',
      edition: 2,
      title: 'Adopt the orphans',
      view: 'workloads',
      inside: 'controllers',
      highlight: ['kube-controller-manager'],
      focus: CONTROLLERS,
      starts: [starts.schedulable, starts.orphaned],
      needs: [deletion.orphansToKeep],
      essentialAction: 'create deployment',
      asserts: [some('workload', { kind: 'Deployment', name: 'shop', ready: 4 })],
      tasks: [
        {
          id: 'create',
          ...deploymentTask(
            'shop',
            'nginx:1.28',
            4,
            'Create `shop` again, with four replicas of `nginx:1.28`.',
          ),
          marks: [],
          check: deletion.adopted,
        },
        {
          id: 'ages',
          text: 'Check the pods’ ages.',
          hint: 'List the pods.',
          command: 'kubectl get pods -l app=shop',
          prints: 'Running',
          marks: ['AGE'],
          isKeyMoment: true,
          check: look('pods/shop-*', facts.age),
        },
        {
          id: 'delete',
          text: 'Delete the Deployment the default way, and watch the diagram.',
          hint: 'Leave out `--cascade`.',
          ...typed('kubectl delete deployment shop', 5),
          check: goal(deletion.checkCascaded),
        },
      ],
      done: 'the new Deployment adopted the ReplicaSets, and took them with it.',
    },
    {
      id: 'held',
      edition: 2,
      title: 'Delete an object with a finalizer',
      highlight: ['kube-controller-manager'],
      focus: ['kube-apiserver', 'etcd', 'kube-controller-manager'],
      keyView: 'apiserver',
      starts: [starts.released],
      essentialAction: ':null',
      predictsReversal: true,
      asserts: [some('apiRequest', { isHeldByFinalizer: true })],
      tasks: [
        {
          id: 'create',
          ...shown(
            'Create a ConfigMap with a finalizer',
            `kubectl create configmap held; ${setFinalizers('held', '["example.com/cleanup"]')}`,
          ),
          hint: '`kubectl patch` changes the fields that you name.',
          check: deletion.withFinalizer,
        },
        {
          id: 'delete',
          text: 'Delete it, with `--wait=false`.',
          hint: 'Use `kubectl delete configmap`.',
          command: 'kubectl delete configmap held --wait=false',
          prints: 'deleted',
          marks: ['deleted'],
          check: goal(deletion.checkMarked),
        },
        {
          id: 'get',
          text: 'Try to get it as YAML.',
          hint: 'Add `-o yaml` to `kubectl get`.',
          command: 'kubectl get configmap held -o yaml',
          prints: 'deletionTimestamp',
          marks: ['deletionTimestamp', 'example.com/cleanup'],
          isKeyMoment: true,
          check: look('configmaps/held', deletion.deletionTimestamp),
          isOptional: true,
        },
        {
          id: 'release',
          text: 'Do the controller’s job: remove the finalizer.',
          isSpoiler: true,
          hint: 'Patch `finalizers` to `null`, or delete its lines with `kubectl edit`.',
          command: setFinalizers('held', 'null'),
          marks: [],
          check: goal(deletion.checkReleased),
        },
      ],
      done: 'the ConfigMap disappeared with its last finalizer.',
    },
    {
      id: 'finalizer',
      title: 'Unblock a deletion',
      isUnguided: true,
      highlight: ['kube-controller-manager'],
      starts: [keyExists(deletion.STAGING, starts.CREATE_STAGING.join('; '))],
      essentialAction: 'kubectl patch',
      tasks: [
        {
          id: 'delete',
          text: 'Delete `staging`, so that it’s gone and leaves nothing behind in etcd.',
          hint:
            'Once it’s `Terminating`, read the conditions in `kubectl describe ' +
            'namespace staging`.',
          moreHints: ['`kubectl get all` doesn’t list ConfigMaps. One of them has a finalizer.'],
          solution: [
            'kubectl delete namespace staging --wait=false; sleep 15',
            'kubectl describe namespace staging',
            setFinalizers('dns-record -n staging', 'null'),
            'kubectl wait --for=delete namespace/staging --timeout=2m',
          ],
          check: goal(deletion.checkFinalizer),
        },
      ],
      done: 'with the finalizer removed, the namespace is gone.',
    },
  ],
});

export const { words } = lab;
