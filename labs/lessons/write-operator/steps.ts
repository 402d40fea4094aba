import type { LessonText } from '../steps.ts';

const run = (file: string): string => `pkill node; node solutions/${file} &`;
const CREATE_TEMP = 'sed s/hello/temp/ website.yaml | kubectl apply -f -';
const SCALE = `kubectl patch website hello --type=merge -p '{"spec":{"replicas":3}}'`;

export const words: LessonText = {
  id: 'write-operator',
  title: 'Write an operator',
  summary: 'Add a Website resource to the API, write its controller, then try to break it.',
  minutes: 35,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'define',
      title: 'Define a resource',
      view: 'workloads',
      highlight: ['Website/hello'],
      text: 'Apply the CustomResourceDefinition, then create the Website `hello`.',
      done: 'the API server stores Websites, but it takes a controller to act on them.',
      hints: [
        'Both manifests are in your home directory.',
        'The definition has to exist before the first Website.',
        'Run `kubectl apply -f website-crd.yaml`, then `kubectl apply -f website.yaml`.',
      ],
      solution: [
        'kubectl apply -f website-crd.yaml',
        'kubectl wait --for=condition=Established crd/websites.example.com',
        'kubectl apply -f website.yaml',
      ],
    },
    {
      id: 'create',
      title: 'Create the Deployment',
      view: 'workloads',
      highlight: ['Website/hello'],
      text: 'Complete part 1 of `operator.ts` and run it, so that `hello` gets a Deployment.',
      done: 'the operator turned a Website into running pods.',
      hints: [
        '`actual` is undefined when the Deployment doesn’t exist.',
        'Use `kube.create` in that case and `kube.patch` otherwise. ' +
          'Saving restarts the program if you ran `node --watch operator.ts &`.',
        'Write `if (actual) await kube.patch(Deployment, actual, desired); ' +
          'else await kube.create(Deployment, desired);` and save.',
      ],
      solution: [
        run('operator-create.ts'),
        'sleep 2; kubectl rollout status deployment hello --timeout=1m',
      ],
    },
    {
      id: 'own',
      title: 'Set an owner reference',
      view: 'workloads',
      highlight: ['Website/hello'],
      text: 'Make each Website own its Deployment. Then create a Website `temp` and delete it.',
      done: 'a Website’s Deployment is deleted along with it.',
      hints: [
        'Set `desired.metadata.ownerReferences` before you create or patch the Deployment.',
        'It’s a list. The entry needs the Website’s `apiVersion`, `kind`, `name` and `uid`.',
        "Use `[{ apiVersion: 'example.com/v1', kind: 'Website', name, uid: site.metadata.uid!, " +
          `controller: true }]\`. Save, run \`${CREATE_TEMP}\`, then ` +
          '`kubectl delete website temp`.',
      ],
      solution: [
        run('operator-own.ts'),
        `${CREATE_TEMP}; sleep 5; kubectl delete website temp; sleep 2; kubectl get deployments`,
      ],
    },
    {
      id: 'status',
      title: 'Report status',
      view: 'architecture',
      highlight: ['operator.ts'],
      text: 'Write `readyReplicas` and `observedGeneration`, then scale `hello` to 3 replicas.',
      done: 'the Website’s status follows its Deployment.',
      hints: [
        'The number of ready pods is in the Deployment’s status, and it changes later.',
        'End `reconcile` with `kube.patchStatus`, and add a watch that queues each Deployment.',
        'Write `await kube.patchStatus(Website, site, { readyReplicas: ' +
          'actual?.status?.readyReplicas ?? 0, observedGeneration: site.metadata.generation })` ' +
          'and `kube.watch(Deployment, (_type, deployment) => enqueue(deployment))`. Save, ' +
          `then run \`${SCALE}\`.`,
      ],
      solution: [run('operator.ts'), SCALE, 'sleep 10; kubectl get websites'],
    },
    {
      id: 'drill',
      title: 'Pass the failure drill',
      view: 'workloads',
      highlight: ['Website/hello'],
      text: 'With your operator running, run `bash drill.sh`. Fix whatever it reports.',
      done: 'the operator repairs drift, and catches up after an outage.',
      hints: [
        'Each failed check says what happened. Start with the first one.',
        'Every event should lead to the same `reconcile`, which reads the current state itself.',
        'Compare your file with `solutions/operator.ts`, save it, and run `bash drill.sh`.',
      ],
      solution: [run('operator.ts'), 'bash drill.sh'],
    },
    {
      id: 'your-turn',
      title: 'Add a Service',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Website/hello'],
      text:
        'Give each Website a Service on port 80 that it owns. Then delete the Service `hello` ' +
        'and see it come back.',
      done: 'the operator manages two kinds of objects with one reconcile function.',
      hints: [
        'The Service needs a `selector` for the pods’ labels, and a `targetPort` for their port.',
        'Treat it like the Deployment: an owner reference, create or patch, and a watch.',
        'Reuse `desired.metadata`, with the spec `{ selector: { app: name }, ports: [{ port: 80, ' +
          'targetPort: 5678 }] }`. The full program is `solutions/operator-service.ts`.',
      ],
      solution: [
        run('operator-service.ts'),
        'sleep 10; kubectl delete service hello; sleep 3; kubectl get service hello',
      ],
    },
  ],
};
