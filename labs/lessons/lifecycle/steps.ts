import type { LessonText } from '../steps.ts';

const MOVE_PAGE = 'kubectl exec shop -c nginx -- mv /usr/share/nginx/html/index.html /tmp/';
const CURL_SHOP = 'kubectl exec catalog -- curl -sSI http://shop';
const RAISE_LIMIT = 'kubectl set resources deployment report --limits=memory=300Mi';
const GET_SLICES = 'kubectl get endpointslices -l kubernetes.io/service-name=shop -o yaml';
const CRASH_LOOP = "--for=jsonpath='{..waiting.reason}'=CrashLoopBackOff";
const FIRST_EXIT = "--for=jsonpath='{..lastState.terminated}'";

const PROBED =
  '{"name":"nginx","livenessProbe":{"httpGet":{"path":"/index.html","port":80},"periodSeconds":5}}';
const DELETE_PAGE = 'kubectl exec deploy/site -- rm /usr/share/nginx/html/index.html';

export const words: LessonText = {
  id: 'lifecycle',
  title: 'Follow a pod from start to shutdown',
  summary:
    'Unblock an init container, fail each kind of probe, debug two crash loops and watch a pod ' +
    'shut down.',
  minutes: 25,
  profile: 'kubernetes',
  firstTerminal: 'workstation',
  steps: [
    {
      id: 'init',
      title: 'Unblock an init container',
      view: 'workloads',
      highlight: ['Pod/shop'],
      text: 'Apply `shop.yaml`, find out what its init container needs, and create that too.',
      done: 'the init container finished, and then nginx started.',
      hints: [
        'An init container has its own log: `kubectl logs shop -c download`.',
        'It can’t reach `catalog`. Run `ls` to see which manifests you have.',
        'Run `kubectl apply -f shop.yaml`, then `kubectl apply -f catalog.yaml`.',
      ],
      solution: [
        'kubectl apply -f shop.yaml -f catalog.yaml',
        'kubectl wait --for=condition=Ready pod/shop pod/catalog --timeout=2m',
        'kubectl get pod shop',
      ],
    },
    {
      id: 'readiness',
      title: 'Fail a readiness probe',
      view: 'network',
      highlight: ['Service/shop'],
      text: 'Move `index.html` away in `shop`. Once its probe fails, curl `shop` from `catalog`.',
      done: 'the container keeps running, but the Service sends it no traffic.',
      hints: [
        'Use `kubectl exec`. The page is in `/usr/share/nginx/html`.',
        'The probe has to fail three times in a row, which takes up to 15 seconds.',
        `Run \`${MOVE_PAGE}\`, wait 15 seconds, then \`${CURL_SHOP}\`.`,
      ],
      solution: [MOVE_PAGE, 'kubectl wait --for=condition=Ready=false pod/shop', CURL_SHOP],
    },
    {
      id: 'crash-loop',
      title: 'Read a crashed container’s log',
      view: 'workloads',
      highlight: ['Pod/db'],
      text: 'Run `mysql:8.4` as the pod `db`. After it crashes, read the previous container’s log.',
      done: 'the log explains the crash: MySQL needs a root password.',
      hints: [
        '`kubectl run` creates a pod from a name and an `--image`.',
        'Once `RESTARTS` is above 0, `kubectl logs --previous` has something to show.',
        'Run `kubectl run db --image=mysql:8.4`, wait 30 seconds, then ' +
          '`kubectl logs db --previous`.',
      ],
      solution: [
        'kubectl run db --image=mysql:8.4',
        `kubectl wait ${CRASH_LOOP} pod/db --timeout=3m`,
        'kubectl logs db --previous',
      ],
    },
    {
      id: 'liveness',
      title: 'Probe a slow starter',
      view: 'workloads',
      highlight: ['Pod/db'],
      text: 'Recreate `db` from `db.yaml` and watch its events. Then try `db-startup.yaml`.',
      done: 'the startup probe held off the liveness probe until MySQL was listening.',
      hints: [
        '`kubectl replace --force -f FILE` deletes a pod and creates it again.',
        'Give `db.yaml` 30 seconds, then look for `Killing` in `kubectl events --for pod/db`.',
        'Run `kubectl replace --force -f db.yaml`, wait 30 seconds, then ' +
          '`kubectl replace --force -f db-startup.yaml`.',
      ],
      solution: [
        'kubectl replace --force -f db.yaml',
        `kubectl wait ${FIRST_EXIT} pod/db --timeout=3m`,
        'kubectl events --for pod/db | grep -i liveness',
        'kubectl replace --force -f db-startup.yaml',
        'kubectl wait --for=condition=Ready pod/db --timeout=3m',
        'kubectl get pod db',
      ],
    },
    {
      id: 'diagnose',
      title: 'Fix a crash loop yourself',
      view: 'workloads',
      highlight: ['Deployment/report'],
      text: 'Apply `report.yaml`. Find out why its container keeps dying, and make it stay up.',
      done: 'the container fits within its memory limit and stays up.',
      hints: [
        'The log won’t help. Look at `Last State` in `kubectl describe pod -l app=report`.',
        'In the same output, compare `--vm-bytes` with `Limits`.',
        `Raise the limit in \`report.yaml\` and apply it, or run \`${RAISE_LIMIT}\`.`,
      ],
      solution: [
        'kubectl apply -f report.yaml',
        RAISE_LIMIT,
        'kubectl rollout status deployment report',
        'kubectl get pods -l app=report',
      ],
    },
    {
      id: 'terminate',
      title: 'Watch a pod shut down',
      view: 'network',
      highlight: ['Service/shop'],
      text: 'Delete the pod `shop`. While it’s `Terminating`, read its EndpointSlice as YAML.',
      done: 'the endpoint stopped being ready while the container was still running.',
      hints: [
        '`kubectl delete --wait=false` gives you the prompt back right away.',
        'The `preStop` hook gives you one minute. Look for the endpoint’s `conditions`.',
        `Run \`kubectl delete pod shop --wait=false\`, then \`${GET_SLICES}\`.`,
      ],
      solution: ['kubectl delete pod shop --wait=false', `${GET_SLICES} | grep -A 3 conditions`],
    },
    {
      id: 'your-turn',
      title: 'Make a server heal itself',
      isUnguided: true,
      view: 'workloads',
      highlight: ['Deployment/site'],
      text:
        'Make `site` recover by itself when its `index.html` is deleted. Then delete the ' +
        'file and wait.',
      done: 'the probe noticed, and the new container started with the image’s files.',
      hints: [
        'A restarted container gets a fresh copy of its image’s files. Which probe causes a ' +
          'restart?',
        'nginx keeps listening without the page, so the liveness probe has to request it, as ' +
          '`shop.yaml` does.',
        `Add a \`livenessProbe\` with \`httpGet\` for \`/index.html\` on port 80. ` +
          `Then run \`${DELETE_PAGE}\`.`,
      ],
      solution: [
        'kubectl create deployment site --image=nginx',
        `kubectl patch deployment site ` +
          `-p '{"spec":{"template":{"spec":{"containers":[${PROBED}]}}}}'`,
        'kubectl rollout status deployment site; sleep 5',
        DELETE_PAGE,
        'sleep 45; kubectl get pods -l app=site',
      ],
    },
  ],
};
