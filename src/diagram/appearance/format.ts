/** As in a manifest: `2` or `500m`. */
export function formatCpu(millicores: number): string {
  return millicores % 1_000 === 0 ? `${millicores / 1_000}` : `${Math.round(millicores)}m`;
}

export function formatMemory(bytes: number): string {
  const mebibytes = bytes / 2 ** 20;
  if (bytes === 0) return '0';
  if (mebibytes < 1_024) return `${Math.ceil(mebibytes)}Mi`;
  return `${Number((mebibytes / 1_024).toFixed(1))}Gi`;
}

export function formatCountdown(remainingUs: number): string {
  const seconds = Math.max(0, Math.ceil(remainingUs / 1_000_000));
  return `${Math.floor(seconds / 60)}:${String(seconds % 60).padStart(2, '0')}`;
}

/** An object's name, with its namespace unless that is a built-in one. */
export function qualifiedName({ name, namespace }: { name: string; namespace: string }): string {
  return ['', 'default', 'kube-system'].includes(namespace) ? name : `${namespace}/${name}`;
}

/** `v1.35.7`, or `1.35` where that doesn't fit. */
export function versionVariants(version: string): string[] {
  return [version, version.slice(1, version.lastIndexOf('.'))];
}
