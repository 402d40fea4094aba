/* The versions that a cluster runs. Source: cmd/kubeadm/app/phases/upgrade/versiongetter.go */
import { nodeKind, podKind, type PodSpec } from '../../../../cluster/api/index.ts';
import { decodeResponse, isFailure } from '../../../../cluster/client/rest/resource.ts';
import { RestError, type RestClient } from '../../../../cluster/client/rest/rest.ts';
import { SECOND, type Task } from '../../../../cluster/kernel/index.ts';
import { KubeadmError } from '../../cli/command.ts';
import { resource, toKubeadmError } from '../../cluster/client.ts';

export interface NodeVersion {
  readonly node: string;
  readonly version: string;
}

/** Adds the leading `v` if it's missing. Returns undefined if the text isn't a valid version. */
export function normalizeVersion(text: string): string | undefined {
  return /^v?\d+\.\d+\.\d+(-[\w.-]+)?$/.test(text) ? text.replace(/^v?/, 'v') : undefined;
}

/** Ignores any pre-release suffix, such as `-rc.1`. */
export function isOlder(version: string, other: string): boolean {
  const [own, others] = [version, other].map((text) => text.match(/\d+/g)?.slice(0, 3) ?? []);
  const differences = own!.map((part, at) => Number(part) - Number(others![at]));
  return (differences.find((difference) => difference !== 0) ?? 0) < 0;
}

export function imageTagOf({ containers }: PodSpec): string {
  return containers[0]?.image?.split(':').at(-1) ?? '';
}

/** With several API servers, returns the version of whichever one handles the request. */
export function* fetchServerVersion(client: RestClient): Task<string | KubeadmError> {
  const response = yield* client.request('GET', '/version', { timeoutUs: 10 * SECOND });
  const info =
    response instanceof RestError ? response : decodeResponse<{ gitVersion: string }>(response);
  if (!isFailure(info)) return info.gitVersion;
  return toKubeadmError(info).wrap("Couldn't fetch cluster version from the API Server");
}

export function* fetchKubeletVersions(client: RestClient): Task<NodeVersion[] | KubeadmError> {
  const nodes = yield* resource(client, nodeKind).list();
  if (isFailure(nodes)) return new KubeadmError("couldn't list all nodes in cluster");
  return nodes.items.map(({ metadata, status }) => ({
    node: metadata.name!,
    version: status?.nodeInfo?.kubeletVersion ?? '',
  }));
}

/** Reads a control plane component's version on each node from its mirror pod's image tag. */
export function* fetchComponentVersions(
  client: RestClient,
  component: string,
): Task<NodeVersion[] | KubeadmError> {
  const labelSelector = `component=${component},tier=control-plane`;
  const pods = yield* resource(client, podKind, 'kube-system').list({ labelSelector });
  if (isFailure(pods)) return toKubeadmError(pods).wrap("couldn't list pods in cluster");
  return pods.items.map(({ spec }) => ({ node: spec.nodeName ?? '', version: imageTagOf(spec) }));
}
