/* What a node needs in order to start containers. */
import type { KubeletView } from '../../../cluster/kubelet/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameFile, describeFileChange, listFileChanges, listStanding } from '../blame/files.ts';
import { CONFIG_PATHS } from '../blame/load-times.ts';
import { present, type Finding } from '../finding.ts';
import { findFatal, readComponentLog } from '../logs.ts';
import type { World } from '../world.ts';
import { aboutComponent, whyNotRunning } from './processes.ts';
import { findWait, withPendingRepair } from './repairs.ts';

const CNI_FOLDER = '/etc/cni/net.d';
/** The directory, and the files that containerd reads, which aren't those in a subdirectory. */
const CNI_PATHS = /^\/etc\/cni\/net\.d(\/[^/]+\.(conf|conflist|json))?$/;

export function whyNoContainers(world: World, host: ObservedHost): Finding[] {
  const kubelet = whyNotRunning(world, host, 'kubelet');
  return present([kubelet, host.machine.isOn ? whyNoRuntime(world, host) : undefined]);
}

export function whyNoRuntime(world: World, host: ObservedHost): Finding | undefined {
  const down = whyNotRunning(world, host, 'containerd');
  const process = host.process('containerd');
  if (down || !process) return down;
  const isCriOff = (text = ''): boolean => /^\s*disabled_plugins.*cri"/m.test(text);
  const edit = blameFile(world, host, CONFIG_PATHS.containerd, isCriOff);
  if (!edit) return undefined;
  return withPendingRepair(world, {
    ...aboutComponent(host, 'containerd', 'runs without its CRI plugin'),
    effect: 'the kubelet can’t use it',
    place: `${host.name}/containerd`,
    topic: 'runtime',
    evidence: [`ssh ${host.name} crictl ps`, 'unknown service'],
    causes: [edit],
  });
}

/** For the seconds until systemd restarts it. */
export function whyRuntimeExited(world: World, host: ObservedHost): Finding | undefined {
  const fatal = findFatal(readComponentLog(world, host, 'containerd'));
  if (!fatal?.text.includes('cni conf dir is removed')) return undefined;
  const removal = listFileChanges(world, host, (path) => path === CNI_FOLDER).findLast(
    ({ after }) => after === undefined,
  );
  return {
    ...aboutComponent(host, 'containerd', 'exited'),
    reason: `\`${CNI_FOLDER}\` was moved or deleted`,
    topic: 'cni',
    evidence: fatal.evidence,
    causes: [removal && describeFileChange(removal)],
    next: findWait(world, host, 'containerd').next,
  };
}

export function whyNoPodNetwork(world: World, host: ObservedHost): Finding | undefined {
  const isLost = world.view<KubeletView>(host, 'kubelet')?.hasLostNetwork;
  if (!isLost && world.component(host, 'kubelet')?.problem !== 'no CNI yet') return undefined;
  const changes = listFileChanges(world, host, (path) => CNI_PATHS.test(path));
  const change = changes.findLast(
    ({ before, change: origin, path }) =>
      before !== undefined && listStanding(world, host, path).some((one) => one.change === origin),
  );
  const { files } = host.machine;
  const hasConfiguration = (folder: string): boolean =>
    files.list(folder)?.some((file) => /\.(conf|conflist|json)$/.test(file)) ?? false;
  const isBack = hasConfiguration(CNI_FOLDER);
  const loss = changes.findLast(({ after }) => after === undefined);
  if (!change && isBack && loss) {
    const text =
      `The CNI configuration on ${host.name} is back, ` +
      'but containerd hasn’t reported a reload yet.';
    const next =
      'containerd doesn’t notice a file that’s moved in. If nothing changes within seconds, ' +
      `run \`systemctl restart containerd\` on ${host.name}.`;
    const causes = [describeFileChange(loss)];
    return { text, mechanism: text, place: `${host.name}/containerd`, topic: 'cni', causes, next };
  }
  // containerd recreates the folder, so moving the old one back puts it inside the new one.
  const nested = files
    .list(CNI_FOLDER)
    ?.map((name) => `${CNI_FOLDER}/${name}`)
    .find(hasConfiguration);
  const next =
    nested &&
    `The configuration is in \`${nested}\`, where containerd doesn’t look. ` +
      `Move its files up to \`${CNI_FOLDER}\`.`;
  return {
    text: `${host.name} has no usable CNI configuration in \`${CNI_FOLDER}\`.`,
    effect: 'new pods get no network',
    place: `${host.name}/containerd`,
    topic: 'cni',
    evidence: [`ssh ${host.name} crictl info`, 'NetworkPluginNotReady'],
    causes: [change && describeFileChange(change)],
    next: isBack ? undefined : next,
    otherwise: isLost
      ? `Compare \`${CNI_FOLDER}\` with another node’s, and read \`journalctl -u containerd\`.`
      : 'No network plugin has been installed on this node.',
  };
}
