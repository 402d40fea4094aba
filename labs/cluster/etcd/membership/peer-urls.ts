/** Resolves a hostname to an IP address, or to undefined if it is unknown. */
export type ResolveName = (name: string) => string | undefined;

/**
 * Compares two URL lists after resolving hostnames, ignoring order.
 *
 * An unresolvable hostname is compared as is, whereas etcd retries the lookup for 30 s.
 *
 * @returns A description of the difference, or undefined if the lists match.
 * @see etcd client/pkg/netutil/netutil.go `urlsEqual`
 */
export function compareUrls(
  a: readonly string[],
  b: readonly string[],
  resolve: ResolveName,
): string | undefined {
  const quoted = (urls: readonly string[]): string =>
    `[${urls.map((url) => `"${url}"`).join(' ')}]`;
  if (a.length !== b.length) return `len(${quoted(a)}) != len(${quoted(b)})`;
  // `localhost` is never looked up.
  const address = (name: string): string => (name === 'localhost' ? name : (resolve(name) ?? name));
  const resolved = (urls: readonly string[]): string[] =>
    urls.map((url) => url.replace(/(?<=:\/\/)[^:/]+/, address)).sort();
  const [left, right] = [resolved(a), resolved(b)];
  const at = left.findIndex((url, index) => url !== right[index]);
  return at < 0 ? undefined : `resolved urls: "${left[at]}" != "${right[at]}"`;
}
