/** Query parameters by name. A name can have several values. */
export type QueryValues = ReadonlyMap<string, readonly string[]>;

/**
 * Splits a request target into path and query. For example, `/exec/a/b?command=ls&command=-l` gives
 * `['/exec/a/b', Map { command → ['ls', '-l'] }]`.
 */
export function parseTarget(target: string): readonly [path: string, query: QueryValues] {
  const [path = '', text = ''] = target.split(/\?(.*)/s);
  const query = new Map<string, string[]>();
  for (const pair of text.split('&').filter(Boolean)) {
    const [name, value] = pair.split(/=(.*)/s).map(decode);
    query.set(name!, [...(query.get(name!) ?? []), value ?? '']);
  }
  return [path, query];
}

/** Text with invalid percent-encoding is returned unchanged. */
function decode(text: string): string {
  try {
    return decodeURIComponent(text.replaceAll('+', ' '));
  } catch {
    return text;
  }
}
