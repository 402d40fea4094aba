import { checklistStep, typed } from '../kit/checklists/steps.ts';
import { shown, waitTask } from '../kit/checklists/task-text.ts';
import type { LessonText } from '../kit/definition/steps.ts';

const PAGES = '/usr/share/nginx/html';
const CURL_SHOP = 'kubectl exec catalog -- curl -sSI http://shop';
const GET_SLICES = 'kubectl get endpointslices -l kubernetes.io/service-name=shop -o yaml';
const WRITE_SITE =
  'kubectl create deployment site --image=nginx --dry-run=client -o yaml > site.yaml';
const PROBED =
  '{"name":"nginx","livenessProbe":{"httpGet":{"path":"/index.html","port":80},"periodSeconds":5}}';

export const words: LessonText = {
  id: 'lifecycle',
  title: 'Follow a pod from start to shutdown',
  summary:
    'Unblock an init container, fail each kind of probe, debug two crash loops and watch a ' +
    'pod shut down.',
  minutes: 45,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    checklistStep({
      id: 'phases',
      edition: 2,
      title: 'Read a pod’s status',
      view: 'kubelet',
      highlight: ['Pod/shop'],
      tasks: [
        {
          ...shown('Start a web server that has a problem', 'kubectl apply -f shop.yaml', 5),
          hint: 'You can read the manifest under Files.',
        },
        {
          text: 'List the pods. What’s its status?',
          hint: 'Use `kubectl get`.',
          command: 'kubectl get pods',
          prints: 'Init:0/1',
        },
        {
          text:
            'Describe it, and find its `Status`, its `Conditions` and each ' +
            'container’s `State`.',
          hint: 'Use `kubectl describe pod`, and scroll through the output.',
          command: 'kubectl describe pod shop',
          prints: 'PodInitializing',
        },
      ],
      done: 'the pod is `Pending`, because its init container hasn’t finished.',
    }),
    checklistStep({
      id: 'init',
      title: 'Unblock an init container',
      view: 'kubelet',
      highlight: ['Pod/shop'],
      tasks: [
        {
          ...shown('Read its log', 'kubectl logs shop -c download'),
          hint: '`-c` chooses a container.',
          prints: 'bad address',
        },
        {
          text: 'Get `shop` running. The manifest that you need is already here.',
          hint: 'It can’t reach `catalog`. Run `ls` to see which manifests you have.',
          ...typed('kubectl apply -f catalog.yaml', 20),
          waitSeconds: 10,
        },
      ],
      done: 'the init container finished, and then nginx started.',
    }),
    checklistStep({
      id: 'readiness',
      title: 'Fail a readiness probe',
      view: 'network',
      inside: 'kubelet',
      highlight: ['Service/shop'],
      tasks: [
        {
          ...shown('Move the page', `kubectl exec shop -- mv ${PAGES}/index.html /tmp/`),
          hint: '`kubectl exec` runs a command in a pod.',
        },
        {
          text: 'List the pods until something changes.',
          hint: 'Read `READY` and `RESTARTS`. It takes up to 15 seconds.',
          command: 'kubectl get pods',
          solution: ['sleep 20', 'kubectl get pods'],
          prints: '0/1',
          waitSeconds: 15,
        },
        {
          ...shown('Try the Service from another pod', CURL_SHOP),
          hint: '`-I` asks only for the headers.',
          fails: 'Failed to connect',
        },
      ],
      done: 'the container keeps running, but the Service sends it no traffic.',
    }),
    checklistStep({
      id: 'crash-loop',
      title: 'Read a crashed container’s log',
      view: 'kubelet',
      highlight: ['Pod/db'],
      tasks: [
        {
          text: 'Run the image `mysql:8.4` as a pod named `db`.',
          hint: 'Use `kubectl run`, with `--image`.',
          command: 'kubectl run db --image=mysql:8.4',
        },
        waitTask('Watch the timeline until it has restarted twice.', 60, 'You can skip ahead.'),
        {
          text: 'Find out why it exits.',
          hint: 'Read its log. `--previous` shows the container that last crashed.',
          command: 'kubectl logs db --previous',
          prints: 'MYSQL_ROOT_PASSWORD',
        },
      ],
      done: 'the log explains the crash: MySQL needs a root password.',
    }),
    checklistStep({
      id: 'liveness',
      title: 'Probe a slow starter',
      view: 'kubelet',
      highlight: ['Pod/db'],
      tasks: [
        {
          ...shown('Recreate the pod', 'kubectl replace --force -f db.yaml'),
          hint: '`--force` deletes the pod and creates it again.',
        },
        {
          text: 'Watch the timeline for half a minute, then read the pod’s events.',
          hint: 'They’re at the end of `kubectl describe pod`.',
          command: 'kubectl events --for pod/db | grep -i liveness',
          solution: ['sleep 30', 'kubectl events --for pod/db | grep -i liveness'],
          prints: 'will be restarted',
          waitSeconds: 30,
        },
        {
          text: 'See what `db-startup.yaml` adds, and get that version running.',
          isSpoiler: true,
          hint: 'Read it with `cat`, then replace the pod again.',
          ...typed('kubectl replace --force -f db-startup.yaml', 30),
          waitSeconds: 15,
        },
      ],
      done: 'the startup probe held off the liveness probe until MySQL was listening.',
    }),
    checklistStep({
      id: 'diagnose',
      title: 'Fix a crash loop yourself',
      view: 'workloads',
      inside: 'kubelet',
      highlight: ['Deployment/report'],
      tasks: [
        {
          text: 'Apply `report.yaml`.',
          hint: 'Use `kubectl apply -f`.',
          ...typed('kubectl apply -f report.yaml', 20),
        },
        {
          text: 'Find out how its last container ended.',
          hint: 'The log won’t help. Describe the pod, and look at `Last State`.',
          command: 'kubectl describe pod -l app=report',
          prints: 'OOMKilled',
        },
        {
          text: 'Make it stay up, without changing its command.',
          hint: 'In `report.yaml`, compare `--vm-bytes` with the limit.',
          moreHints: ['Raise the limit under Files, and apply the manifest again.'],
          ...typed('kubectl set resources deployment report --limits=memory=300Mi', 15),
        },
      ],
      done: 'the container fits within its memory limit and stays up.',
    }),
    checklistStep({
      id: 'terminate',
      title: 'Watch a pod shut down',
      view: 'network',
      inside: 'kubelet',
      highlight: ['Service/shop'],
      tasks: [
        {
          text: '`shop` still lacks its page. Get it ready again.',
          hint: 'Move the page back. One successful probe is enough.',
          ...typed(`kubectl exec shop -- mv /tmp/index.html ${PAGES}/`, 10),
        },
        {
          ...shown(
            'Delete the pod, and read its endpoint at once',
            `kubectl delete pod shop --wait=false; ${GET_SLICES} | grep -A 3 conditions`,
          ),
          hint: '`--wait=false` gives you the prompt back right away.',
          prints: 'terminating: true',
        },
        waitTask(
          'Watch the diagram until the pod is gone.',
          60,
          'The hook takes a minute. You can skip ahead.',
        ),
      ],
      done: 'the endpoint stopped being ready while the container was still running.',
    }),
    checklistStep({
      id: 'sigterm',
      edition: 2,
      title: 'Time a deletion',
      view: 'kubelet',
      highlight: ['kubelet'],
      tasks: [
        {
          ...shown('Start the pod', 'kubectl run sleeper --image=busybox -- sleep 3600', 5),
          hint: 'Everything after `--` is the container’s command.',
        },
        {
          text: 'Once it’s running, delete it. Put `time` in front to see how long that takes.',
          hint: 'Use `kubectl delete pod`, with no other flags.',
          command: 'time kubectl delete pod sleeper',
          prints: '0m30',
        },
      ],
      done: 'the process ignored `SIGTERM`, and was killed when the grace period ended.',
    }),
    checklistStep({
      id: 'your-turn',
      title: 'Make a server heal itself',
      isUnguided: true,
      view: 'workloads',
      inside: 'kubelet',
      highlight: ['Deployment/site'],
      tasks: [
        { ...shown('Generate a manifest', WRITE_SITE), hint: 'You can edit it under Files.' },
        {
          text: 'Edit and apply it, then delete the page. The same pod must recover and stay up.',
          hint:
            'A restarted container gets a fresh copy of its image’s files. Which probe ' +
            'causes a restart?',
          moreHints: [
            'nginx keeps listening without the page, so the probe has to request it, as in ' +
              '`shop.yaml`.',
            `To test it, run \`kubectl exec deploy/site -- rm ${PAGES}/index.html\`.`,
          ],
          waitSeconds: 30,
          solution: [
            'kubectl apply -f site.yaml',
            `kubectl patch deployment site -p ` +
              `'{"spec":{"template":{"spec":{"containers":[${PROBED}]}}}}'`,
            'kubectl rollout status deployment site; sleep 5',
            `kubectl exec deploy/site -- rm ${PAGES}/index.html`,
            'sleep 45; kubectl get pods -l app=site',
          ],
        },
      ],
      done: 'the probe noticed, and the new container started with the image’s files.',
    }),
  ],
};
