import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const run = (file: string): string => `pkill node; node solutions/${file} & sleep 3`;
const CREATE_TEMP = 'sed s/hello/temp/ website.yaml | kubectl apply -f -';
export const SCALE = `kubectl patch website hello --type=merge -p '{"spec":{"replicas":3}}'`;

export const words: LessonText = {
  id: 'write-operator',
  title: 'Write an operator',
  summary: 'Add a Website resource to the API, write its controller, then try to break it.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'define',
      title: 'Define a resource',
      view: 'workloads',
      highlight: ['Website/hello'],
      tasks: [
        {
          text: 'Apply `website-crd.yaml`.',
          hint: 'Use `kubectl apply -f`.',
          command: 'kubectl apply -f website-crd.yaml',
          solution: [
            'kubectl apply -f website-crd.yaml',
            'kubectl wait --for=condition=Established crd/websites.example.com',
          ],
        },
        {
          text: 'Create the Website in `website.yaml`.',
          hint: 'Use `kubectl apply -f`.',
          command: 'kubectl apply -f website.yaml',
          isTraced: true,
        },
        {
          text: 'List the Websites and the pods.',
          hint: '`kubectl get` works for the new type too.',
          command: 'kubectl get websites,pods',
          prints: 'Hello from my operator',
        },
      ],
      done: 'the API server stores Websites, but it takes a controller to act on them.',
    }),
    checklistStep({
      id: 'create',
      title: 'Create the Deployment',
      view: 'workloads',
      highlight: ['Website/hello'],
      tasks: [
        {
          ...shown(
            'Start your operator, which restarts when you save',
            'node --watch operator.ts &',
            1,
          ),
          hint: 'It runs in the background, so you can keep typing.',
        },
        {
          text: 'Complete part 1: create the Deployment if it’s missing, and patch it otherwise.',
          hint:
            '`actual` is undefined when the Deployment doesn’t exist. Errors appear in ' +
            'the terminal.',
          moreHints: [
            'Write `if (actual) await kube.patch(Deployment, actual, desired); else await ' +
              'kube.create(Deployment, desired);` and save.',
          ],
          solution: [
            run('operator-create.ts'),
            'kubectl rollout status deployment hello --timeout=1m',
          ],
        },
      ],
      done: 'the operator turned a Website into running pods.',
    }),
    checklistStep({
      id: 'own',
      title: 'Set an owner reference',
      view: 'workloads',
      highlight: ['Website/hello'],
      tasks: [
        {
          text: 'Complete part 2: make each Website own its Deployment.',
          hint: 'Set `desired.metadata.ownerReferences` before you create or patch the Deployment.',
          moreHints: [
            "Use `[{ apiVersion: 'example.com/v1', kind: 'Website', name, uid: " +
              'site.metadata.uid!, controller: true }]`.',
          ],
          solution: [run('operator-own.ts')],
        },
        {
          ...shown('Create a second Website', CREATE_TEMP, 5),
          hint: '`sed` renames it to `temp`.',
        },
        {
          text: 'Delete the Website `temp`, and watch its Deployment.',
          hint: 'Use `kubectl delete website`.',
          ...typed('kubectl delete website temp', 2),
        },
      ],
      done: 'a Website’s Deployment is deleted along with it.',
    }),
    checklistStep({
      id: 'status',
      title: 'Report status',
      highlight: ['operator.ts'],
      tasks: [
        {
          text: 'Complete part 3: write `readyReplicas` and `observedGeneration`.',
          hint:
            'A new Deployment has no status, so use `actual?.status?.readyReplicas ?? 0`. The ' +
            'other is the Website’s `metadata.generation`.',
          moreHints: [
            'Write `await kube.patchStatus(Website, site, { readyReplicas: ' +
              'actual?.status?.readyReplicas ?? 0, observedGeneration: ' +
              'site.metadata.generation })`.',
          ],
          solution: [run('operator-status.ts')],
        },
        {
          ...shown('Scale `hello`', SCALE, 10),
          hint: 'Custom resources don’t support kubectl’s default type of patch.',
        },
        {
          text: 'Make a change to the Deployment update the status. The next step tests that.',
          isSpoiler: true,
          hint: 'Add an entry to `watches`. Each Deployment has the same name as its Website.',
          moreHints: ['Add `kube.watch(Deployment, (_type, deployment) => enqueue(deployment))`.'],
          solution: [run('operator.ts'), 'sleep 5'],
        },
      ],
      done: 'the Website’s status is up to date.',
    }),
    checklistStep({
      id: 'drill',
      title: 'Pass the failure drill',
      view: 'workloads',
      highlight: ['Website/hello'],
      tasks: [
        {
          ...shown('Switch to that operator', 'pkill node; node event-operator.ts &', 1),
          hint: '`pkill node` stops yours.',
        },
        {
          ...shown('Run the drill, which kills it and changes things', 'bash drill.sh'),
          hint: 'Let it finish.',
          fails: 'The drill failed.',
        },
        {
          text: 'Switch back to your operator, and pass the drill.',
          hint: 'Each failed check says what happened. Start with the first one.',
          moreHints: [
            'Run `pkill node; node --watch operator.ts &`, then `bash drill.sh`. If it ' +
              'fails, compare your file with `solutions/operator.ts`.',
          ],
          solution: [run('operator.ts'), 'bash drill.sh'],
        },
      ],
      done: 'the operator repairs drift, and catches up after an outage.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Add a Service',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Website/hello'],
      tasks: [
        {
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
            run('operator-service.ts'),
            'sleep 10; kubectl delete service hello; sleep 3; kubectl get service hello',
          ],
        },
      ],
      done: 'the operator manages two kinds of objects with one reconcile function.',
    }),
  ],
};
