/* Why `kubeadm upgrade` put a component's old manifest back. Its own error is only a timeout. */
import type { KubeObject } from '../../../cluster/api/index.ts';
import { SECOND, type Process } from '../../../cluster/kernel/index.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import type { ComponentName } from '../../state/state-shape.ts';
import { mentionsDifference } from '../blame/configuration.ts';
import { listFileChanges } from '../blame/files.ts';
import { changesOf, describeWrite, keyOf } from '../blame/objects.ts';
import { quote, type Cause, type Finding } from '../finding.ts';
import { findFatal, readComponentLog, type LoggedLine } from '../logs.ts';
import type { World } from '../world.ts';
import { whyUnstarted } from './crashes.ts';
import { nameOf } from './processes.ts';
import { whyNoContainers } from './runtime.ts';

/** The component whose new manifest was in place last, and from when until when. */
interface Attempt {
  readonly name: ComponentName;
  readonly fromUs: number;
  readonly untilUs: number;
}

export function whyRolledBack(
  world: World,
  host: ObservedHost,
  kubeadm: Process,
): Finding | undefined {
  const attempt = findAttempt(world, host, kubeadm);
  if (!attempt) return undefined;

  const { fromUs, name, untilUs } = attempt;
  const text = `kubeadm rolled back the upgrade of ${nameOf(host, name)}.`;
  const place = `${host.name}/${name}`;
  const fatal = findLastWords(world, host, attempt);
  const [unstarted, refusedUs = -1] = whyUnstarted(world, host, name) ?? [];
  const error = refusedUs >= fromUs && refusedUs <= untilUs ? unstarted : fatal?.text;
  if (!error) {
    return {
      text,
      reason: 'no new pod was running in time',
      place,
      because: whyNoContainers(world, host),
      otherwise: `Read \`journalctl -u kubelet\` on ${host.name}.`,
    };
  }

  const reason = error === unstarted ? 'its new pod couldn’t start' : 'its new pod kept exiting';
  return {
    text,
    reason,
    detail: quote(error),
    mechanism: `kubeadm rolled back the upgrade of ${nameOf(host, name)}, because ${reason}.`,
    mechanismDetail: quote(error),
    remarks: [
      'An upgrade writes each manifest anew from the ClusterConfiguration, with its `extraArgs` and without any edits by hand.',
    ],
    place,
    topic: 'crashes',
    causes: [blameClusterConfiguration(world, error, fromUs)],
    otherwise: 'Compare the old and new manifests with `kubeadm upgrade diff`.',
  };
}

function findAttempt(world: World, host: ObservedHost, kubeadm: Process): Attempt | undefined {
  const attempts = host.components.flatMap((name) => {
    const [first, ...later] = listFileChanges(world, host, (path) => path === manifestPath(name))
      .filter(({ change }) => change.kubeadm === kubeadm.argv)
      .filter(({ change }) => change.atUs >= kubeadm.startedAtUs);
    const back = later.find(({ after }) => after !== undefined && after === first!.before);
    return back ? { name, fromUs: first!.change.atUs, untilUs: back.change.atUs } : [];
  });
  // The components that had been upgraded before it are rolled back too.
  return attempts.toSorted((a, b) => a.fromUs - b.fromUs).at(-1);
}

/** The old pod's log is beside the new one's, and says nothing about it. */
function findLastWords(
  world: World,
  host: ObservedHost,
  { fromUs, name, untilUs }: Attempt,
): LoggedLine | undefined {
  const run = host
    .containers(name)
    .find(({ createdAtUs, state }) => state === 'exited' && createdAtUs < untilUs);
  if (!run || run.createdAtUs < fromUs) return undefined;
  return findFatal(
    readComponentLog(world, host, name).filter(
      ({ atUs }) => atUs > run.createdAtUs - SECOND && atUs <= run.finishedAtUs,
    ),
  );
}

function blameClusterConfiguration(
  world: World,
  error: string,
  untilUs: number,
): Cause | undefined {
  const textOf = (object: KubeObject): string =>
    Object.values((object as { data?: object }).data ?? {}).join('\n');
  const edit = changesOf(world, keyOf('ConfigMap', 'kube-system', 'kubeadm-config')).findLast(
    ({ atUs, what: { after, before } }) =>
      atUs <= untilUs &&
      after &&
      before &&
      mentionsDifference(error, textOf(before), textOf(after)),
  );
  return describeWrite(edit);
}
