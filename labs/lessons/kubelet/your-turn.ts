/* The task: run a pod on a worker without relying on the control plane. */
import type { Pod } from '../../cluster/api/index.ts';
import { isReady, listObjects } from '../kit/checks/api-objects.ts';
import { countServing } from '../kit/checks/checks.ts';
import type { LabView } from '../kit/definition/lesson.ts';

export function checkYourTurn(view: LabView): string | undefined {
  const pods = listObjects<Pod>(view, '/registry/pods/default/status');
  const mirrors = pods.filter(isMirror);
  const placed = mirrors.filter(({ spec }) => spec.nodeName === 'worker-2');
  const restartable = placed.filter(({ spec }) => spec.restartPolicy !== 'Never');
  if (restartable.some(isReady)) return undefined;
  if (countServing(view.scene, 'kube-apiserver') === 0) {
    return 'The API server is down. Start it, so that the kubelet can report the pod.';
  }
  if (restartable.length < placed.length) {
    return 'With `restartPolicy: Never`, the page would stay down once its container stopped.';
  }
  if (placed.length > 0) return 'The kubelet on `worker-2` has the pod, but it isn’t running yet.';
  if (mirrors.length > 0) {
    return `That pod is on \`${mirrors[0]!.spec.nodeName}\`, not \`worker-2\`.`;
  }
  if (pods.length > 0) {
    return 'The kubelet gets that pod from the API server, so it couldn’t start in an outage.';
  }
  return view.programs.some(({ command, machine }) =>
    /worker-2.*manifests/.test(`${machine} ${command}`),
  )
    ? 'There is no pod `status` yet. If the kubelet rejects a manifest, its journal says why.'
    : '';
}

function isMirror({ metadata }: Pod): boolean {
  return metadata.annotations?.['kubernetes.io/config.source'] === 'file';
}
