/* The checks for partitioning the workers, and for taking away one node's CNI configuration. */
import type { Node, Pod } from '../../cluster/api/index.ts';
import type { Scene } from '../../observers/scene-shape.ts';
import { findPod, livePods, readObject } from '../kit/checks/api-objects.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import {
  advising,
  briefly,
  condition,
  facts,
  inPod,
  look,
  miss,
  otherTarget,
  provided,
  waiting,
  type PodCommand,
  type RunCheck,
  type StateCheck,
} from '../kit/tasks/index.ts';
import { CLIENT, isAnswered } from './dns.ts';

/** How long a node can miss heartbeats before it's marked `NotReady`. */
const GRACE_US = 50_000_000;
const NOT_INITIALIZED = /cni plugin not initialized/;
const WORKERS = ['worker-1', 'worker-2'];

const hasShopPod = (view: LabView, node: string): boolean =>
  livePods(view, 'shop-').some(({ spec }) => spec.nodeName === node);

export const isOnBothWorkers = (view: LabView): boolean =>
  WORKERS.every((node) => hasShopPod(view, node));

export const shopSpread = briefly(condition('a `shop` pod on each worker', isOnBothWorkers));

function findAddressed({ command }: PodCommand, view: LabView): Pod | undefined {
  const addresses: string[] = command.match(/\b10\.244\.\d+\.\d+/g) ?? [];
  return livePods(view, 'shop-').find(({ status }) => addresses.includes(status?.podIP ?? ''));
}

const NO_POD = miss('That isn’t the IP of a `shop` pod. `kubectl get pods -o wide` shows them.');
const fromTools = { by: CLIENT, what: 'send a request', isReadOnly: true };

export const losesRemotePod = inPod('pods/tools', {
  ...fromTools,
  judge(run, view) {
    const pod = findAddressed(run, view);
    if (pod === undefined) return NO_POD;
    if (pod.spec.nodeName === findPod(view, 'tools')?.spec.nodeName) {
      return miss('That pod is on the same node as `tools`. Use the one on the other worker.');
    }
    if (isAnswered(run)) return miss('That got a response. Send it while the workers are apart.');
    return /Usage:|option/.test(run.program.output)
      ? miss('That failed before it sent anything. Read the error.')
      : 'done';
  },
});

const isCut = ({ links }: Scene): boolean =>
  links.some(
    ({ from, state, to }) => state === 'cut' && [from, to].every((host) => WORKERS.includes(host)),
  );

function isGraceOver({ scenesBeforeFaults = [] }: LabView, atUs: number): boolean {
  return atUs - (scenesBeforeFaults.findLast((scene) => !isCut(scene))?.atUs ?? 0) >= GRACE_US;
}

export const nodesAfterGrace = advising(
  (view) => (isGraceOver(view, view.scene.atUs) ? undefined : waiting()),
  provided(
    ({ atUs }, view) =>
      isGraceOver(view, atUs) ? undefined : 'That was too soon to tell. Look again after a minute.',
    look('nodes', facts.nodeStatus),
  ),
);

const hasLostNetwork = ({ machines }: Scene, node: string): boolean =>
  machines.some(({ hasLostPodNetwork, name }) => name === node && hasLostPodNetwork);

function lacksConfig({ list, scene }: LabView, node: string): boolean {
  const isOn = scene.machines.some((host) => host.name === node && host.isOn);
  return isOn && !list?.(node, '/etc/cni/net.d').some((file) => /\.(conf(list)?|json)$/.test(file));
}

/** It doesn't have to last: once `tools` is evicted, the file must be back to create it again. */
export const configRemoved: StateCheck = {
  what: '`worker-1` without a CNI configuration file',
  judge(view, { programs }) {
    if (lacksConfig(view, 'worker-1')) return 'done';
    if (lacksConfig(view, 'worker-2')) {
      return otherTarget('That was `worker-2`. Give its file the name back, and use `worker-1`.');
    }
    const isRenamed = programs.some(
      ({ code, command }) => code === 0 && /^(mv|cp) .*conflist/.test(command),
    );
    return isRenamed
      ? miss('The runtime still reads a file that ends in `.conflist`, `.conf` or `.json`.')
      : undefined;
  },
};

const toPodOnNode = inPod('pods/tools', {
  ...fromTools,
  judge(run, view) {
    const pod = findAddressed(run, view);
    if (pod === undefined) return NO_POD;
    if (!isAnswered(run)) return miss('That request failed. Read the error.');
    // After an eviction, there's no pod left on that node to ask.
    if (!hasShopPod(view, 'worker-1')) return 'done';
    if (pod.spec.nodeName !== 'worker-1') {
      return otherTarget(`That pod is on \`${pod.spec.nodeName}\`. Use the one on \`worker-1\`.`);
    }
    return lacksConfig(view, 'worker-1')
      ? 'done'
      : miss('The file is back. Rename it again first.');
  },
});

const EVICTED = miss(
  '`tools` is gone: pods are evicted after five minutes on a `NotReady` node. Give the file ' +
    'its name back, create `tools` again, and send the request to any `shop` pod.',
);

export const reachesPodOnNode: RunCheck = {
  ...toPodOnNode,
  judgeRun(program, view) {
    const verdict = toPodOnNode.judgeRun(program, view);
    const tools = findPod(view, 'tools');
    const isGone = tools === undefined || tools.metadata.deletionTimestamp !== undefined;
    return verdict !== undefined && verdict !== 'done' && isGone ? EVICTED : verdict;
  },
};

export const kubeletReport = advising(
  (view) => {
    if (!lacksConfig(view, 'worker-1')) return 'The file is back. Rename it again first.';
    const { conditions = [] } = readObject<Node>(view, '/registry/minions/worker-1')?.status ?? {};
    return conditions.some(({ message = '' }) => NOT_INITIALIZED.test(message))
      ? undefined
      : waiting();
  },
  look('nodes/worker-1', {
    what: 'the kubelet’s message',
    shows: NOT_INITIALIZED,
    tip: 'Describe the node. It appears up to 15 seconds after the file is renamed.',
  }),
);

const WRONG_NAME = miss(
  'The runtime skips a file without the right extension. Its name has to end in `.conflist`, ' +
    'and it has to be in `/etc/cni/net.d`.',
);

export const configRestored: StateCheck = {
  what: 'the CNI configuration file back on `worker-1`',
  judge(view, { programs }) {
    if (WORKERS.some((node) => lacksConfig(view, node))) {
      const isRenamed = programs.some(
        ({ code, command, machine }) =>
          code === 0 && /^(mv|cp) .*\boff\b/.test(command) && lacksConfig(view, machine),
      );
      return isRenamed ? WRONG_NAME : undefined;
    }
    return WORKERS.some((node) => hasLostNetwork(view.scene, node))
      ? waiting('The kubelet hasn’t noticed the file yet.')
      : 'done';
  },
};
