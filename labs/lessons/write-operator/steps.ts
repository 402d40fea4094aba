import { some } from '../../observers/account/facts.ts';
import { condition, declareLab, exists, goal, look, shown, typed } from '../kit/tasks/index.ts';
import { fillIn } from '../write-scheduler/reader-program.ts';
import {
  checkCreate,
  checkDrill,
  checkFollows,
  checkHelloExists,
  checkHelloOwned,
  checkPatched,
  checkReported,
  checkScaled,
  checkTempDeleted,
  EVENT_OPERATOR,
  lasting,
  onHello,
  started,
  tempCreated,
} from './stages.ts';
import { isDefined, withHello } from './websites.ts';
import { checkYourTurn } from './your-turn.ts';

const run = (file: string): string[] => [
  `pkill node; ${fillIn('operator.ts', file)}`,
  `node solutions/${file} & sleep 3`,
];
const CREATE_TEMP = 'sed s/hello/temp/ website.yaml | kubectl apply -f -';
export const REWORD = `kubectl patch website hello --type=merge -p '{"spec":{"message":"Hi"}}'`;
export const SCALE = `kubectl patch website hello --type=merge -p '{"spec":{"replicas":3}}'`;

const fromHello = {
  starts: withHello,
  needs: [condition('the Website `hello`', (view) => checkHelloExists(view) === undefined)],
};

export const lab = declareLab({
  id: 'write-operator',
  title: 'Write an operator',
  summary: 'Add a Website resource to the API, write its controller, then try to break it.',
  minutes: 55,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'define',
      title: 'Define a resource',
      focus: ['kube-apiserver', 'kube-controller-manager', 'pods'],
      view: 'workloads',
      highlight: ['Website/hello'],
      essentialAction: '-f website.yaml',
      tasks: [
        {
          id: 'crd',
          text: 'Apply `website-crd.yaml`.',
          hint: 'Use `kubectl apply -f`.',
          command: 'kubectl apply -f website-crd.yaml',
          solution: [
            'kubectl apply -f website-crd.yaml',
            'kubectl wait --for=condition=Established crd/websites.example.com',
          ],
          marks: [],
          check: lasting((view) => (isDefined(view) ? undefined : '')),
        },
        {
          id: 'create',
          text: 'Create the Website in `website.yaml`.',
          hint: 'Use `kubectl apply -f`.',
          command: 'kubectl apply -f website.yaml',
          isTraced: true,
          marks: [],
          check: lasting(checkHelloExists),
        },
        {
          id: 'list',
          text: 'List the Websites and the pods.',
          hint: '`kubectl get` works for the new type too.',
          command: 'kubectl get websites,pods',
          prints: 'Hello from my operator',
          isKeyMoment: true,
          marks: ['website.example.com/hello', 'REPLICAS'],
          check: look('websites/hello', { what: 'the Website', shows: /hello/i }),
        },
      ],
      done: 'the API server stores Websites, but it takes a controller to act on them.',
    },
    {
      id: 'create',
      title: 'Create the Deployment',
      focus: ['kube-apiserver', 'kube-controller-manager', 'pods'],
      view: 'workloads',
      highlight: ['Website/hello'],
      ...fromHello,
      essentialAction: 'solutions/',
      tasks: [
        {
          id: 'start',
          ...shown(
            'Start your operator, which restarts when you save',
            'node --watch operator.ts &',
            1,
          ),
          hint: 'It runs in the background, so you can keep typing.',
          marks: [],
          check: started(/node (?!.*event-).*operator\S*\.ts\b/),
          isOptional: true,
        },
        {
          id: 'code',
          text: 'Complete part 1: create the Deployment if it’s missing, and patch it otherwise.',
          hint:
            '`actual` is undefined when the Deployment doesn’t exist. Errors appear in ' +
            'the terminal.',
          moreHints: [
            'Write `if (actual) await kube.patch(Deployment, actual, desired); else await ' +
              'kube.create(Deployment, desired);` and save.',
          ],
          solution: [
            ...run('operator-create.ts'),
            'kubectl rollout status deployment hello --timeout=1m',
          ],
          isKeyMoment: true,
          check: goal(checkCreate),
        },
        {
          id: 'patch',
          ...shown('Test the patch', REWORD),
          hint: 'Any change to the Website’s `spec` will do. The Deployment has to follow it.',
          waitSeconds: 10,
          // The Website may have that message already.
          solution: ['kubectl apply -f website.yaml; sleep 1', REWORD, 'sleep 10'],
          marks: [],
          check: goal(onHello(checkPatched)),
        },
      ],
      done: 'the operator turned a Website into running pods.',
    },
    {
      id: 'own',
      title: 'Set an owner reference',
      focus: ['kube-apiserver', 'kube-controller-manager', 'pods'],
      view: 'workloads',
      highlight: ['Website/hello'],
      ...fromHello,
      essentialAction: 'solutions/',
      tasks: [
        {
          id: 'code',
          text: 'Complete part 2: make each Website own its Deployment.',
          hint: 'Set `desired.metadata.ownerReferences` before you create or patch the Deployment.',
          moreHints: [
            "Use `[{ apiVersion: 'example.com/v1', kind: 'Website', name, uid: " +
              'site.metadata.uid!, controller: true }]`.',
          ],
          solution: run('operator-own.ts'),
          check: lasting(onHello(checkHelloOwned)),
        },
        {
          id: 'create',
          ...shown('Create a second Website', CREATE_TEMP, 5),
          hint: '`sed` renames it to `temp`.',
          marks: [],
          check: tempCreated,
        },
        {
          id: 'delete',
          text: 'Delete the Website `temp`, and watch its Deployment.',
          hint: 'Use `kubectl delete website`.',
          ...typed('kubectl delete website temp', 2),
          marks: ['deleted'],
          isKeyMoment: true,
          check: lasting(checkTempDeleted),
        },
      ],
      done: 'a Website’s Deployment is deleted along with it.',
    },
    {
      id: 'status',
      title: 'Report status',
      focus: ['kube-apiserver', 'kube-controller-manager', 'pods'],
      keyView: 'workloads',
      highlight: ['operator.ts'],
      ...fromHello,
      essentialAction: 'solutions/',
      asserts: [
        some('workload', { name: 'hello', ready: 3 }),
        some('customStatus', { name: 'hello', line: 'readyReplicas: 2' }),
      ],
      tasks: [
        {
          id: 'code',
          text: 'Complete part 3: write `readyReplicas` and `observedGeneration`.',
          hint:
            'A new Deployment has no status, so use `actual?.status?.readyReplicas ?? 0`. The ' +
            'other is the Website’s `metadata.generation`.',
          moreHints: [
            'Write `await kube.patchStatus(Website, site, { readyReplicas: ' +
              'actual?.status?.readyReplicas ?? 0, observedGeneration: ' +
              'site.metadata.generation })`.',
          ],
          solution: run('operator-status.ts'),
          check: lasting(onHello(checkReported)),
        },
        {
          id: 'scale',
          ...shown('Scale `hello`', SCALE, 10),
          hint: 'Custom resources don’t support kubectl’s default type of patch.',
          isKeyMoment: true,
          marks: [],
          check: lasting(onHello(checkScaled)),
        },
        {
          id: 'watch',
          text: 'Make a change to the Deployment update the status. Delete a pod to test it.',
          isSpoiler: true,
          hint: 'Add an entry to `watches`. Each Deployment has the same name as its Website.',
          moreHints: ['Add `kube.watch(Deployment, (_type, deployment) => enqueue(deployment))`.'],
          solution: [
            ...run('operator.ts'),
            'sleep 5',
            'kubectl delete pods -l app=hello; sleep 10',
          ],
          check: lasting(onHello(checkFollows)),
        },
      ],
      done: 'the Website’s status is up to date.',
    },
    {
      id: 'drill',
      title: 'Pass the failure drill',
      focus: ['kube-apiserver', 'kube-controller-manager', 'pods'],
      view: 'workloads',
      highlight: ['Website/hello'],
      ...fromHello,
      essentialAction: 'drill.sh',
      tasks: [
        {
          id: 'switch',
          ...shown('Switch to that operator', 'pkill node; node event-operator.ts &', 1),
          hint: '`pkill node` stops yours.',
          check: started(EVENT_OPERATOR),
          isOptional: true,
        },
        {
          id: 'fail',
          ...shown('Run the drill, which kills it and changes things', 'bash drill.sh', 2),
          hint: 'Let it finish.',
          fails: 'The drill failed.',
          isKeyMoment: true,
          marks: ['FAIL', 'ADDED drill-c', 'Killing the operator', 'Deleting one Deployment'],
          check: exists('configmaps/drill'),
        },
        {
          id: 'pass',
          text: 'Switch back to your operator, and pass the drill.',
          hint: 'Each failed check says what happened. Start with the first one.',
          moreHints: [
            'Run `pkill node; node --watch operator.ts &`, then `bash drill.sh`. If it ' +
              'fails, compare your file with `solutions/operator.ts`.',
          ],
          solution: [...run('operator.ts'), 'bash drill.sh'],
          marks: ['the edit is applied', "the deleted Website's Deployment is gone"],
          check: goal(checkDrill),
        },
      ],
      done: 'the operator repairs drift, and catches up after an outage.',
    },
    {
      id: 'your-turn',
      title: 'Add a Service',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Website/hello'],
      ...fromHello,
      essentialAction: 'delete service',
      tasks: [
        {
          id: 'service',
          text:
            'Give `hello` a Service that it owns, and that comes back by itself when ' +
            'you delete it.',
          hint:
            'The Service needs a `selector` for the pods’ labels, and a `targetPort` ' +
            'for their port.',
          moreHints: [
            'Treat it like the Deployment: an owner reference, create or patch, and a watch.',
            'Reuse `desired.metadata`, with the spec `{ selector: { app: name }, ports: ' +
              '[{ port: 80, ' +
              'targetPort: 5678 }] }`. The full program is `solutions/operator-service.ts`.',
          ],
          solution: [
            ...run('operator-service.ts'),
            'sleep 10',
            'kubectl delete service hello',
            'sleep 3',
            'kubectl get service hello',
          ],
          check: goal(checkYourTurn),
        },
      ],
      done: 'the operator manages two kinds of objects with one reconcile function.',
    },
  ],
});

export const { words } = lab;
