/* The steps that let the certificates expire, and recover from that. */
import type { Deployment } from '../../cluster/api/index.ts';
import { wasRun } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { answering, doneBy, jumped, outage } from '../kit/starts/starts.ts';
import {
  advising,
  anyAnswer,
  anyOf,
  apiFails,
  briefly,
  condition,
  exists,
  look,
  otherTarget,
  output,
  provided,
  ran,
  reached,
  request,
  sent,
  solutionOf,
  toHost,
  toPod,
  typed,
  type Fact,
  type Step,
} from '../kit/tasks/index.ts';
import { findExpired, isNextYear, isRenewed, MANIFESTS, YEAR_DAYS } from './pki.ts';
import { checkRestart, RENEW } from './recovery.ts';

/** Ends the processes itself: a kubelet that restarted after the expiry may stop no pods. */
const STOP = 'while pkill "^(etcd|kube-(api|contr|sched))"; do sleep 5; done';
const RESTART = `systemctl stop kubelet; ${STOP}; systemctl start kubelet`;
/** The restart returns before etcd is back, and going straight on would stop a second member. */
const WAIT =
  'until etcdctl endpoint health --cluster && kubectl --kubeconfig /etc/kubernetes/admin.conf ' +
  '--server https://$(hostname):6443 get --raw /readyz; do sleep 5; done';

const NODES = 'kubectl get nodes';
const HELLO = 'kubectl get deployment hello';
const CREATE_HELLO = 'kubectl create deployment hello --image nginx';

const RENEWED = 'The certificates were renewed, so they haven’t expired. Jump ahead again.';

export const linesOf = ({ tasks }: Step): string[] =>
  tasks.flatMap(solutionOf).filter((line) => typeof line === 'string');

const isRejected = output({
  by: /kubectl /,
  what: 'the new error',
  shows: /must be logged in|provide credentials/,
  tip: 'List the nodes from your workstation. The API server needs a moment to load its files.',
});

const readyPods: Fact = {
  what: 'whether it has a pod',
  shows: /\d\/\d|[rR]eplicas/,
  field: /status/,
};

const hello = exists<Deployment>('deployments/hello', ({ spec }) => {
  const image = spec.template.spec.containers[0]?.image ?? '';
  if (/(^|\/)nginx(:|$)/.test(image)) return undefined;
  return otherTarget(`\`hello\` runs \`${image}\`, not \`nginx\`. Delete it, and create it again.`);
});

export const expire: Step = {
  id: 'expire',
  title: 'Let the certificates expire',
  focus: ['kube-apiserver', 'haproxy', 'pods'],
  highlight: ['kube-apiserver'],
  starts: [answering],
  essentialAction: 'jump',
  tasks: [
    {
      id: 'jump',
      text: 'Open the lab’s clock, and jump 366 days ahead.',
      hint: 'The clock is above the diagram. Under “Calendar”, choose “+366 days”.',
      solution: [{ kind: 'jump-calendar', days: 366 }, 'sleep 20'],
      check: reached(checkExpired),
    },
    {
      id: 'kubectl',
      text: 'Try `kubectl`.',
      hint: 'List the nodes.',
      command: NODES,
      fails: 'certificate has expired',
      marks: ['certificate has expired'],
      check: advising(
        (view) => (isRenewed(view) ? RENEWED : undefined),
        anyOf(apiFails(), isRejected),
      ),
    },
    {
      id: 'curl',
      text: 'Try the web server on `worker-1`.',
      hint: 'Use `curl` with the node’s name.',
      command: 'curl worker-1',
      prints: 'Hello from worker-1',
      isKeyMoment: true,
      marks: ['Hello from worker-1'],
      check: anyOf(
        request({ to: toHost('worker-1', 80) }),
        request({ to: toPod('pods/web-1', 'the pod `web-1`') }),
      ),
    },
  ],
  done: 'nobody can use the API, but the application is still serving.',
};

export const renew: Step = {
  id: 'renew',
  title: 'Renew the certificates',
  focus: ['kube-apiserver', 'haproxy', 'pods'],
  highlight: ['kube-apiserver'],
  starts: [jumped(YEAR_DAYS), outage],
  needs: [condition('the calendar a year ahead', ({ scene }) => isNextYear(scene))],
  breaks: /^cp-\d\//,
  essentialAction: 'certs renew',
  tasks: [
    {
      id: 'renew',
      text: 'Run `kubeadm certs renew all` on each control-plane node.',
      hint: 'It changes only the node that it runs on.',
      ...typed('for n in 1 2 3; do ssh cp-$n kubeadm certs renew all; done', 2),
      marks: ['for the admin to use', 'serving the Kubernetes API'],
      check: reached(checkRenewed, ran({ by: RENEW })),
    },
    {
      id: 'kubectl',
      text: 'Try `kubectl`. Is the error the same?',
      hint: 'List the nodes.',
      command: NODES,
      fails: 'You must be logged in',
      isKeyMoment: true,
      marks: ['You must be logged in'],
      check: isRejected,
      isOptional: true,
    },
    {
      id: 'kubeconfig',
      text: 'Get `kubectl` working.',
      hint: 'Your kubeconfig is a copy of the old `/etc/kubernetes/admin.conf`.',
      command: `scp cp-1:/etc/kubernetes/admin.conf ~/.kube/config; ${NODES}`,
      prints: 'cp-1',
      marks: [],
      check: provided(
        ({ machine }) =>
          machine === 'workstation'
            ? undefined
            : `That ran on \`${machine}\`. Fix it on your workstation.`,
        anyAnswer,
      ),
    },
  ],
  done: '`kubectl` works again, but the repair isn’t finished.',
};

export const restart: Step = {
  id: 'restart',
  title: 'Restart the control plane',
  focus: ['kube-apiserver', 'etcd', 'kube-scheduler', 'kube-controller-manager', 'haproxy'],
  highlight: ['kube-controller-manager', 'kube-scheduler'],
  starts: [jumped(YEAR_DAYS), doneBy(isRenewed, linesOf(renew)), outage],
  needs: [
    briefly(
      condition(
        'certificates that have expired and been renewed',
        (view) => isNextYear(view.scene) && isRenewed(view),
      ),
    ),
  ],
  breaks: /^cp-\d\//,
  essentialAction: 'pkill',
  tasks: [
    {
      id: 'create',
      text: 'Create a Deployment `hello` that runs nginx.',
      hint: 'Use `kubectl create deployment`.',
      command: CREATE_HELLO,
      solution: [`kubectl delete deployment hello --ignore-not-found; ${CREATE_HELLO}`, 'sleep 10'],
      marks: [],
      check: briefly(hello),
      isOptional: true,
    },
    {
      id: 'pod',
      text: 'Check whether it gets a pod.',
      hint: 'List the Deployments or the pods.',
      command: HELLO,
      prints: '0/1',
      isKeyMoment: true,
      marks: ['0/1'],
      check: anyOf(
        look('deployments/hello', readyPods),
        sent('get', 'pods/hello-*'),
        sent('get', 'replicasets/hello-*'),
      ),
      isOptional: true,
    },
    {
      id: 'restart',
      text:
        'Restart all four static pods on each control-plane node. Let etcd and the API ' +
        'server recover before you move to the next node.',
      isSpoiler: true,
      hint:
        `Move the files in \`${MANIFESTS}\` away, wait about 30 seconds for the processes ` +
        'to exit, and move them back. Go on once `etcdctl endpoint health --cluster` shows ' +
        'three healthy members, and that node’s API server is ready.',
      waitSeconds: 30,
      solution: [
        `for n in 1 2 3; do ssh cp-$n '${RESTART}'; ` +
          `timeout 180 ssh cp-$n '${WAIT}' || break; done`,
        'sleep 30',
      ],
      check: reached(checkRestart),
    },
  ],
  done: 'every component is using its new certificate.',
};

/** Renews the certificates if the reader let them expire before a step that needs the cluster. */
export const valid = doneBy(isRenewed, [...linesOf(renew), ...linesOf(restart)]);

export const unexpired = condition(
  'certificates that haven’t expired',
  (view) => !isNextYear(view.scene) || isRenewed(view),
);

function checkExpired(view: LabView): string | undefined {
  if (isNextYear(view.scene)) return isRenewed(view) ? RENEWED : undefined;
  return view.scene.skippedUs ? 'The certificates last a year, so jump further ahead.' : '';
}

function checkRenewed(view: LabView): string | undefined {
  const expired = findExpired(view);
  return expired && (wasRun(view, RENEW) ? expired : '');
}
