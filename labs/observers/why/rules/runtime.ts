/* What a node needs in order to start containers. */
import type { KubeletView } from '../../../cluster/kubelet/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameFile, describeFileChange, listFileChanges, listStanding } from '../blame/files.ts';
import { CONFIG_PATHS } from '../blame/load-times.ts';
import { present, type Finding } from '../finding.ts';
import type { World } from '../world.ts';
import { whyNotRunning } from './processes.ts';
import { withPendingRepair } from './repairs.ts';

const CNI_FOLDER = '/etc/cni/net.d';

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
    text: `containerd on ${host.name} runs without its CRI plugin, so the kubelet can’t use it.`,
    place: `${host.name}/containerd`,
    topic: 'runtime',
    evidence: [`ssh ${host.name} crictl ps`, 'unknown service'],
    causes: [edit],
  });
}

export function whyNoPodNetwork(world: World, host: ObservedHost): Finding | undefined {
  const isLost = world.view<KubeletView>(host, 'kubelet')?.hasLostNetwork;
  if (!isLost && world.component(host, 'kubelet')?.problem !== 'no CNI yet') return undefined;
  const change = listFileChanges(world, host, (path) => path.startsWith(CNI_FOLDER)).findLast(
    ({ before, change: origin, path }) =>
      before !== undefined &&
      /(\.conf|\.conflist|\.json|net\.d)$/.test(path) &&
      listStanding(world, host, path).some((one) => one.change === origin),
  );
  const { files } = host.machine;
  const isBack = files.list(CNI_FOLDER)?.some((file) => /\.(conf|conflist|json)$/.test(file));
  const loss = listFileChanges(world, host, (path) => path.startsWith(CNI_FOLDER)).findLast(
    ({ after }) => after === undefined,
  );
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
  return {
    text:
      `${host.name} has no usable CNI configuration in \`${CNI_FOLDER}\`, ` +
      'so new pods get no network.',
    place: `${host.name}/containerd`,
    topic: 'cni',
    evidence: [`ssh ${host.name} crictl info`, 'NetworkPluginNotReady'],
    causes: [change && describeFileChange(change)],
    otherwise: 'No network plugin has been installed on this node.',
  };
}
