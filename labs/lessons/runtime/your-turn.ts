/*
 * The task: repair two mistakes in etcd's manifest. The kubelet's journal reveals an indentation
 * error. Once that is fixed, the container's log reveals a quota written with an invalid unit.
 */
import type { Pod } from '../../cluster/api/index.ts';
import { parseOneYaml } from '../../cluster/encoding/yaml/yaml.ts';
import { manifestPath } from '../../topology/static-pods.ts';
import { readObject } from '../kit/checks/api-objects.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ran } from '../kit/checks/programs.ts';
import { brokenManifest, type Start } from '../kit/starts/starts.ts';
import { waiting, type Miss } from '../kit/tasks/index.ts';

const FLAG = '--quota-backend-bytes=';
/** The accepted range for the quota, so that both 4 GB and 4 GiB pass. */
const MIN_BYTES = 4e9;
const MAX_BYTES = 4 * 1024 * 1024 * 1024;

export const badQuota: Start = brokenManifest(
  'cp-1',
  'etcd',
  `${FLAG}4GB`,
  String.raw`ssh cp-1 "sed -i 's/- etcd$/- etcd\n   - ${FLAG}4GB/' ` +
    '/etc/kubernetes/manifests/etcd.yaml"; sleep 30',
);

export function wasEdited(view: LabView): boolean {
  const isSaved = view.file?.('cp-1', manifestPath('etcd'))?.includes(FLAG) === true;
  return isSaved || view.programs.some((one) => ran(one, /sed /) && one.command.includes(FLAG));
}

export function checkRepaired(view: LabView): string | Miss | undefined {
  if (countServing(view.scene, 'kube-apiserver') === 0 || countServing(view.scene, 'etcd') === 0) {
    return explainOutage(view);
  }
  // The mirror pod shows the manifest that the kubelet is running.
  const [etcd] =
    readObject<Pod>(view, '/registry/pods/kube-system/etcd-cp-1')?.spec.containers ?? [];
  const line = [...(etcd?.command ?? []), ...(etcd?.args ?? [])].join(' ');
  const quota = [...line.matchAll(/-quota-backend-bytes[= ](\S+)/g)].at(-1)?.[1];
  if (quota === undefined)
    return 'The API works, but etcd has its default quota. It should be 4 GB.';
  const bytes = Number(quota);
  return bytes >= MIN_BYTES && bytes <= MAX_BYTES
    ? undefined
    : `The API works, but etcd’s quota is \`${quota}\` bytes. It should be 4 GB.`;
}

function explainOutage(view: LabView): string | Miss {
  const read = (pod: string): string | undefined => view.file?.('cp-1', manifestPath(pod));
  if (countServing(view.scene, 'etcd') > 0) {
    return read('kube-apiserver')?.includes('--etcd-servers=')
      ? waiting('etcd has started. If it stays up, the API server will be ready shortly.')
      : 'etcd is running, but the API server’s own manifest is broken or missing.';
  }
  const manifest = read('etcd');
  if (manifest === undefined) return 'etcd isn’t running, and its manifest is missing.';
  return typeof parseOneYaml(manifest) !== 'string'
    ? 'The kubelet can read the manifest now, but etcd isn’t running. Check its container’s log.'
    : 'etcd isn’t running, because the kubelet can’t read its manifest. The journal says why.';
}
