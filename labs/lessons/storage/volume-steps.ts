/* The steps that lose a container's data, and then keep it in claims. */
import { exists, gone, look, pod, replaced, shown, typed, type Step } from '../kit/tasks/index.ts';
import * as claims from './claims.ts';
import * as redis from './redis.ts';
import * as starts from './starts.ts';

const scaleProvisioner = (replicas: number): string =>
  `kubectl scale deployment lab-provisioner -n kube-system --replicas=${replicas}`;

export const volumeSteps: readonly Step[] = [
  {
    id: 'no-volume',
    title: 'Restart a container',
    view: 'workloads',
    highlight: ['Pod/scratch'],
    starts: starts.noVolume,
    tasks: [
      {
        id: 'run',
        text: 'Run the image `redis:8` as a pod named `scratch`.',
        hint: 'Use `kubectl run`, with `--image`.',
        ...typed('kubectl run scratch --image=redis:8', 10),
        check: pod('scratch', { image: 'redis:8' }),
      },
      {
        id: 'set',
        ...shown('Set a key', 'kubectl exec scratch -- redis-cli set greeting hello'),
        hint: '`redis-cli` is Redis’s client.',
        check: redis.setsGreeting,
      },
      {
        id: 'exit',
        ...shown(
          'Have Redis save it and exit',
          "kubectl exec scratch -- sh -c 'redis-cli save; kill 1'",
          10,
        ),
        hint: 'Process 1 is the container’s main process.',
        check: redis.scratchExited,
      },
      {
        id: 'get',
        text: 'Once it has restarted, `get` the key.',
        hint:
          'Run `redis-cli get greeting` in the pod. An empty line means that there’s ' +
          'no such key.',
        command: 'kubectl exec scratch -- redis-cli --no-raw get greeting',
        prints: '(nil)',
        check: redis.lostGreeting,
      },
    ],
    done: 'the new container started without the old one’s files.',
  },
  {
    id: 'pending-claim',
    edition: 2,
    title: 'Create a claim',
    view: 'workloads',
    highlight: ['PersistentVolumeClaim/cache-data'],
    starts: starts.working,
    tasks: [
      {
        id: 'delete',
        text: 'Delete the pod `scratch`.',
        hint: 'Use `kubectl delete pod`.',
        command: 'kubectl delete pod scratch',
        check: gone('pods/scratch'),
      },
      {
        id: 'classes',
        text: 'List the StorageClasses, and find the default one.',
        hint: 'Use `kubectl get`.',
        command: 'kubectl get storageclasses',
        prints: 'local (default)',
        check: look('storageclasses', claims.defaultClass, { isAnyEnough: true }),
      },
      {
        id: 'apply',
        text: 'Read `claim.yaml`, and apply it.',
        hint: 'Use `cat`, then `kubectl apply -f`.',
        ...typed('kubectl apply -f claim.yaml', 2),
        check: exists(claims.CACHE_DATA),
      },
      {
        id: 'events',
        text: 'Find out from the claim’s events why it has no volume.',
        hint: 'Describe the `pvc`.',
        command: 'kubectl describe pvc cache-data',
        prints: 'WaitForFirstConsumer',
        check: look(claims.CACHE_DATA, claims.waitsForPod),
      },
    ],
    done: 'the claim is waiting for a pod.',
  },
  {
    id: 'claim',
    title: 'Claim a volume',
    view: 'workloads',
    highlight: ['PersistentVolumeClaim/cache-data'],
    starts: starts.claim,
    tasks: [
      {
        id: 'scale-down',
        text: 'Scale the provisioner to zero.',
        hint: 'Use `kubectl scale deployment`, with `-n kube-system`.',
        ...typed(scaleProvisioner(0), 10),
        check: claims.provisionerStopped,
        isAdded: true,
      },
      {
        id: 'apply',
        text: 'Apply `cache.yaml`.',
        hint: 'Use `kubectl apply -f`.',
        ...typed('kubectl apply -f cache.yaml', 5),
        check: exists('deployments/cache'),
      },
      {
        id: 'events',
        text: 'Find out what the claim is waiting for now.',
        hint: 'Read its events again.',
        command: 'kubectl events --for pvc/cache-data',
        prints: 'ExternalProvisioning',
        check: look(claims.CACHE_DATA, claims.waitsForProvisioner),
        isAdded: true,
      },
      {
        id: 'scale-up',
        text: 'Get the pod running.',
        hint: 'Bring the provisioner back.',
        ...typed(scaleProvisioner(1), 25),
        waitSeconds: 15,
        check: claims.cacheStarted,
      },
    ],
    done: 'the provisioner created a volume, and the claim is bound to it.',
  },
  {
    id: 'outlive',
    title: 'Replace the pod, keep the data',
    view: 'workloads',
    highlight: ['Deployment/cache', 'PersistentVolumeClaim/cache-data'],
    starts: starts.outlive,
    needs: [exists('deployments/cache'), claims.cacheRunning],
    tasks: [
      {
        id: 'set',
        text: 'Set a key in `cache`.',
        hint: 'Use `redis-cli set` again.',
        command: 'kubectl exec deploy/cache -- redis-cli set greeting hello',
        check: redis.setsCacheKey,
      },
      {
        id: 'delete',
        text: 'Delete its pod.',
        hint: 'It has the label `app=cache`.',
        ...typed('kubectl delete pod -l app=cache', 10),
        check: replaced('pods/cache-*'),
      },
      {
        id: 'get',
        text: 'Read the key from the replacement.',
        hint: 'Use `redis-cli get`.',
        command: 'kubectl exec deploy/cache -- redis-cli get greeting',
        prints: 'hello',
        check: redis.readsCacheKey,
      },
      {
        id: 'volume',
        text: 'Find out from the PV where the data is.',
        hint: 'Describe the `pv`, and read `Node Affinity` and `Path`.',
        command: 'kubectl describe pv',
        prints: 'in [worker-1]',
        check: look('persistentvolumes', claims.location, { isAnyEnough: true }),
        isAdded: true,
      },
    ],
    done: 'the new pod mounted the same volume.',
  },
  {
    id: 'statefulset',
    title: 'Run a StatefulSet',
    view: 'workloads',
    highlight: ['StatefulSet/db'],
    starts: starts.working,
    tasks: [
      {
        id: 'apply',
        text: 'Apply `db.yaml`, and watch its pods and claims appear.',
        hint: 'Use `kubectl apply -f`.',
        ...typed('kubectl apply -f db.yaml', 25),
        check: claims.dbStarted,
      },
      {
        id: 'order',
        ...shown('Have `db-0` hand out an order number', starts.TAKE_ORDER),
        hint: '`incr` adds one to a counter.',
        prints: '1',
        check: redis.takesOrder,
      },
      {
        id: 'delete',
        text: 'Delete that pod.',
        hint: 'Use `kubectl delete pod`.',
        ...typed('kubectl delete pod db-0', 10),
        check: replaced('pods/db-0'),
      },
      {
        id: 'next-order',
        text: 'Take another order number from its replacement.',
        hint: 'What’s the new pod called?',
        command: starts.TAKE_ORDER,
        prints: '2',
        check: redis.takesOrder,
        isAdded: true,
      },
    ],
    done: 'the replacement has the same name and the same claim.',
  },
];
