import type { Pod } from '../api/index.ts';

/**
 * Resolves a downward API field path, such as `metadata.name` or `metadata.labels['app']`.
 *
 * Source: pkg/fieldpath/fieldpath.go; kubelet_pods.go `podFieldSelectorRuntimeValue`
 *
 * @returns undefined for an unsupported path
 */
export function readPodField({ metadata, spec, status }: Pod, path: string): string | undefined {
  const subscript = /^metadata\.(labels|annotations)\['(.+)'\]$/.exec(path);
  if (subscript) return metadata[subscript[1] as 'labels' | 'annotations']?.[subscript[2]!] ?? '';
  switch (path) {
    case 'metadata.name':
    case 'metadata.namespace':
    case 'metadata.uid':
      return metadata[path.slice('metadata.'.length) as 'name' | 'namespace' | 'uid'] ?? '';
    case 'metadata.labels':
    case 'metadata.annotations':
      return formatMap(metadata[path.slice('metadata.'.length) as 'labels' | 'annotations']);
    case 'spec.nodeName':
      return spec.nodeName ?? '';
    case 'spec.serviceAccountName':
      return spec.serviceAccountName ?? 'default';
    case 'status.hostIP':
    case 'status.podIP':
      return status?.[path.slice('status.'.length) as 'hostIP' | 'podIP'] ?? '';
    case 'status.hostIPs':
    case 'status.podIPs':
      return (status?.[path.slice('status.'.length) as 'hostIPs' | 'podIPs'] ?? [])
        .map(({ ip }) => ip)
        .join(',');
    default:
      return undefined;
  }
}

function formatMap(map: Readonly<Record<string, string>> = {}): string {
  return Object.entries(map)
    .map(([key, value]) => `${key}=${JSON.stringify(value)}`)
    .sort()
    .join('\n');
}
