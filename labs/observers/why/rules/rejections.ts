/* Why a static pod doesn't run although its manifest is valid: the kubelet didn't admit it. */
import type { KubeletView, RejectedStaticPod } from '../../../cluster/kubelet/index.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import { blameFile, readFileAt } from '../blame/files.ts';
import { formatList, latestOf, type Cause, type Finding } from '../finding.ts';
import type { World } from '../world.ts';

const KUBELET_CONFIG = '/var/lib/kubelet/config.yaml';
const PORT_LINES = /(?:hostPort|containerPort|hostNetwork)"?: *\w+/g;
const RESOURCE_NAMES: Partial<Record<string, string>> = { cpu: 'CPU', pods: 'room for pods' };

/** @param podName Leave it out for all of the host's rejected static pods. */
export function whyRejected(world: World, host: ObservedHost, podName?: string): Finding[] {
  const rejected = world.view<KubeletView>(host, 'kubelet')?.rejectedStaticPods ?? [];
  return rejected
    .filter(({ name }) => name === (podName ?? name))
    .map((pod) => ({
      text: `The kubelet on ${host.name} rejected the static pod ${pod.name}.`,
      reason: describe(pod),
      topic: 'manifests',
      evidence: [`ssh ${host.name} journalctl -u kubelet | grep 'admission denied'`, pod.reason],
      causes: [blame(world, host, pod)],
      otherwise: `Compare \`${pod.path}\` with \`kubectl describe node ${host.name}\`.`,
      next: 'The kubelet doesn’t try again until you change the manifest or restart the kubelet.',
    }));
}

function describe({ portHolder, reason, shortages = [] }: RejectedStaticPod): string {
  if (portHolder) return `${portHolder.name} already has one of its host ports`;
  if (reason === 'NodeAffinity') return 'the node doesn’t match its node selector or affinity';
  const names = shortages.map(({ name }) => RESOURCE_NAMES[name] ?? name);
  return `the node doesn’t have enough ${formatList(names)}`;
}

/** The latest change to the lines that admission compared. */
function blame(world: World, host: ObservedHost, pod: RejectedStaticPod): Cause | undefined {
  const blameLines = (path: string | undefined, pattern: RegExp): Cause | undefined => {
    if (path === undefined) return undefined;
    const linesOf = (text = ''): string => text.match(pattern)?.join() ?? '';
    const lines = linesOf(readFileAt(world, host, path, pod.atUs));
    if (lines === '') return undefined;
    return blameFile(world, host, path, (text) => linesOf(text) === lines, pod.atUs);
  };
  const { path, portHolder, shortages = [] } = pod;
  if (portHolder) {
    return latestOf([blameLines(path, PORT_LINES), blameLines(portHolder.path, PORT_LINES)]);
  }
  if (pod.reason === 'NodeAffinity') {
    // A YAML block ends at the next line that isn't indented further.
    return blameLines(path, /^( *).*(?:nodeSelector|nodeAffinity).*(?:\n\1 .*)*/gm);
  }
  const keys = shortages.map(({ name }) => (name === 'pods' ? 'maxPods' : name));
  const amounts = new RegExp(`(?:${keys.join('|')})"?: *"?[\\w.]+`, 'g');
  return latestOf([blameLines(path, amounts), blameLines(KUBELET_CONFIG, amounts)]);
}
