/* Finds the write to a static pod's manifest that gave a field its value. */
import { decodeObject, isSame, podKind, type Pod } from '../../../cluster/api/index.ts';
import { parseOneYaml } from '../../../cluster/encoding/yaml/yaml.ts';
import type { KubeletView } from '../../../cluster/kubelet/index.ts';
import type { World } from '../world.ts';
import { describeFileChange, listFileChanges, listStanding, type FileCause } from './files.ts';

export function parsePod(text = ''): Pod | undefined {
  const document = parseOneYaml(text);
  if (typeof document === 'string' || !document.value) return undefined;
  const pod = decodeObject(document.value, podKind) as Pod | string;
  if (typeof pod === 'string' || !pod.spec?.containers) return undefined;
  podKind.setDefaults(pod);
  return pod;
}

/** @param mirror The pod in the API, which no one writes but its kubelet. */
export function blameManifest(
  world: World,
  mirror: Pod,
  read: (pod: Pod) => unknown,
): FileCause | undefined {
  const host = world.host(mirror.spec.nodeName);
  const folder = host && world.view<KubeletView>(host, 'kubelet')?.settings.staticPodPath;
  if (!folder) return undefined;
  const hasValue = (text: string | undefined): boolean => {
    const pod = parsePod(text);
    return (
      pod !== undefined &&
      `${pod.metadata?.name}-${host.name}` === mirror.metadata.name &&
      isSame(read(pod) ?? null, read(mirror) ?? null)
    );
  };
  const isManifest = (path: string): boolean =>
    `${path}/`.startsWith(folder.replace(/\/?$/, '/')) && hasValue(host.machine.files.read(path));
  // Of two files with the same pod, the kubelet uses the later one.
  const path = listFileChanges(world, host, isManifest)
    .map((one) => one.path)
    .sort()
    .at(-1);
  const edits = path ? listStanding(world, host, path) : [];
  const edit = edits.findLast(({ after, before }) => hasValue(after) && !hasValue(before));
  return edit && describeFileChange(edit);
}
