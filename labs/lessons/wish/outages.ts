/* Checks for the steps that create `shop`, stop three components in turn, and start them again. */
import { desiredReplicas } from '../kit/checks/checks.ts';
import { HTTP_CLIENT, ran } from '../kit/checks/programs.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import {
  advising,
  anyOf,
  component,
  goal,
  look,
  miss,
  once,
  provided,
  request,
  sent,
  statusOf,
  toPod,
  waiting,
  type Fact,
  type Miss,
  type RunCheck,
} from '../kit/tasks/index.ts';

const COMPONENTS = ['kube-apiserver', 'kube-controller-manager', 'kube-scheduler'];

/** How many `shop` containers are running, whatever the API says. */
export function countShop({ scene }: Pick<LabView, 'scene'>): number {
  const groups = scene.machines.flatMap(({ userPods = [] }) => userPods);
  return groups.reduce((sum, { count, name }) => sum + (name === 'shop' ? count : 0), 0);
}

/** A number by itself is what `wc -l` or `grep -c` prints. */
export const number: Fact = { what: 'the pods', shows: /shop-|^\s*\d+\s*$/ };
export const pending: Fact = { what: 'the new pod’s status', shows: /Pending/, field: /phase/ };
const running: Fact = {
  what: 'which pods are running',
  shows: /Running|^\s*[1-9]\d*\s*$/,
  field: /phase|ready/,
};
const ready: Fact = {
  what: 'how many replicas are ready',
  shows: /READY|\d available|readyReplicas|successfully rolled out/,
  field: /(ready|available)Replicas/,
};

// Capped, because a very large number of replicas wouldn't fit on the nodes.
const isAllRunning = (view: LabView): boolean =>
  countShop(view) >= Math.min(desiredReplicas(view, 'shop') ?? 1, 4);

export const seenRunning = advising(
  (view) => (isAllRunning(view) ? undefined : waiting('Some pods aren’t running yet.')),
  once(
    isAllRunning,
    'Some pods aren’t running yet. List them again.',
    anyOf(look('pods/shop-*', running), look('deployments/shop', ready)),
  ),
);

const oneRunningPod = provided(
  ({ requests }, view) => {
    const names = requests.flatMap(({ method, path }) =>
      method === 'GET' ? [] : (/\/pods\/(shop-[\w-]+)/.exec(path)?.[1] ?? []),
    );
    if (names.length > 1) return `That deleted ${names.length} pods. Delete just one, by its name.`;
    const revisions = view.history?.(`/registry/pods/default/${names[0]}`) ?? [];
    return revisions.some((one) => one.includes('"nodeName"'))
      ? undefined
      : 'That pod was `Pending`, so every running pod is still there. Delete one of those.';
  },
  sent('delete', 'pods/shop-*'),
);

/** Listing the pods is how a reader finds a name, so it isn't a mistake. */
export const deletedOne: RunCheck = {
  ...oneRunningPod,
  judgeRun: (program, view) =>
    ran(program, /kubectl (get|describe|wait) /)
      ? miss('Delete one of the `Running` pods, by its full name.')
      : oneRunningPod.judgeRun(program, view),
};

const hasApi = ({ machines }: Scene): boolean =>
  machines.some((host) => statusOf(host, 'kube-apiserver') === 'running');

export const curledPod = advising(
  ({ scene }) =>
    hasApi(scene)
      ? undefined
      : 'The API server is already stopped. Select a `shop` pod under Workloads to see its IP.',
  request({
    to: toPod('pods/shop-*', 'the IP of a `shop` pod'),
    otherwise: 'That request failed. nginx serves plain HTTP, on port 80.',
  }),
);

export const curledSamePod = request({
  to: toPod('pods/shop-*', 'the pod that you curled before', ({ status }, { programs }) => {
    const earlier = programs
      .filter((one) => ran(one, HTTP_CLIENT) && hasApi(one.scene))
      .flatMap(({ addresses }) => addresses.filter((one) => one.startsWith('10.244.')));
    return earlier.length === 0 || earlier.includes(status?.podIP ?? '');
  }),
  otherwise: 'That request failed. nginx serves plain HTTP, on port 80.',
});

export const allStarted = goal((view, since) => {
  const verdicts = COMPONENTS.map((name) => component(name, 'running', 'cp-1').judge(view, since));
  const stopped = COMPONENTS.filter((_, at) => verdicts[at] === undefined);
  if (stopped.length === COMPONENTS.length) return '';
  if (stopped.length > 0) return `\`${stopped[0]}\` is still stopped.`;
  return verdicts.find((one): one is Miss => one !== 'done');
});
