import { withoutDeployment } from '../kit/checks/api-objects.ts';
import { goal, shown, type Step } from '../kit/tasks/index.ts';
import { PAGES } from './starts.ts';
import { checkHealed, checkManifest } from './your-turn.ts';

const WRITE_SITE =
  'kubectl create deployment site --image=nginx --dry-run=client -o yaml > site.yaml';
const PROBED =
  '{"name":"nginx","livenessProbe":{"httpGet":{"path":"/index.html","port":80},"periodSeconds":5}}';

export const yourTurn: Step = {
  id: 'your-turn',
  title: 'Make a server heal itself',
  isUnguided: true,
  view: 'workloads',
  inside: 'kubelet',
  highlight: ['Deployment/site'],
  starts: [withoutDeployment('site')],
  essentialAction: '-- rm',
  tasks: [
    {
      id: 'generate',
      ...shown('Generate a manifest', WRITE_SITE),
      hint: 'You can edit it under Files.',
      check: goal(checkManifest),
    },
    {
      id: 'heal',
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
      check: goal(checkHealed),
    },
  ],
  done: 'the probe noticed, and the new container started with the image’s files.',
};
