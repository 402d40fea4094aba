/* Checks for the steps that stop and freeze API servers behind a working load balancer. */
import { countPoweredOff } from '../kit/checks/checks.ts';
import { findFreeze, hasFrozenServer } from '../kit/checks/frozen-api-server.ts';
import { isNodeReady } from '../kit/checks/node-status.ts';
import { ran } from '../kit/checks/programs.ts';
import {
  advising,
  anyOf,
  component,
  facts,
  look,
  miss,
  once,
  output,
  statusOf,
  waiting,
} from '../kit/tasks/index.ts';
import type { RunCheck, StateCheck, TaskCheck } from '../kit/tasks/index.ts';

const SERVER = 'kube-apiserver';
const TWO = ['cp-1', 'cp-2'];
const twoStopped = component(SERVER, 'stopped', TWO);

export const onlyTwoStopped: StateCheck = {
  ...twoStopped,
  judge(view, since) {
    if (countPoweredOff(view.scene) > 0) {
      return miss(
        'Powering off a node also stops its etcd member. Power it on, and stop only the ' +
          'API servers.',
      );
    }
    const verdict = twoStopped.judge(view, since);
    const unattended = view.scene.machines.find(
      (host) =>
        TWO.includes(host.name) &&
        statusOf(host, 'kubelet') === 'stopped' &&
        statusOf(host, SERVER) !== 'stopped',
    );
    if (unattended && verdict !== 'done' && !verdict?.isOtherTarget) {
      return miss(
        'Stopping the kubelet leaves its static pods running. Start it again on ' +
          `\`${unattended.name}\`: it stops the API server once the manifest is gone.`,
      );
    }
    const [other] = view.scene.machines.flatMap(({ name: host, pods }) =>
      pods
        .filter(({ hasManifest, name }) => !hasManifest && !(name === SERVER && TWO.includes(host)))
        .map(({ name }) => `\`${name}\` on \`${host}\``),
    );
    return verdict === 'done' && other
      ? miss(`You also stopped ${other}. Start it again.`)
      : verdict;
  },
};

const showsBackends = (text: string): boolean =>
  [1, 2, 3].every((n) => new RegExp(`cp-${n}\\b.*\\b\\d+\\b.*UP`).test(text));

export const backends: RunCheck = anyOf(
  output({
    by: /(curl|wget|cat|cut|awk) /,
    what: 'each backend’s name, connections and status',
    shows: showsBackends,
    tip: 'HAProxy serves them on `lb:8404`. Quote the URL, because it has a `;`.',
  }),
  {
    // wget opens /dev/stdout as a file, so what it prints isn't recorded as its output.
    judgeRun: (program, { latestLine }) =>
      ran(program, /wget .*:8404/) && showsBackends(latestLine?.shown() ?? '') ? 'done' : undefined,
  },
);

export const frozenAndListed: readonly TaskCheck[] = [
  advising(
    (view) =>
      findFreeze(view) && !hasFrozenServer(view.scene)
        ? 'It’s running again: the kubelet restarts it after a few minutes. Freeze it once more.'
        : undefined,
    component(SERVER, 'frozen', 'cp-2'),
  ),
  advising(
    (view) =>
      isNodeReady(view, 'cp-2') ? waiting('It’s frozen. Give it a minute.') : 'Now list the nodes.',
    once(
      (view) => !isNodeReady(view, 'cp-2'),
      'That was too soon. Give it a minute, then list them again.',
      look('nodes/cp-2', facts.nodeStatus),
    ),
  ),
];
