type Row = readonly [apiVersion: string, kind: string, ...names: string[]];

/** What a new cluster serves and the lab does not. Source: `kubectl api-resources` of 1.36 */
const rows: readonly Row[] = [
  ['v1', 'Binding', 'bindings'],
  ['v1', 'ComponentStatus', 'componentstatuses', 'cs'],
  ['apiregistration.k8s.io/v1', 'APIService', 'apiservices'],
  ['events.k8s.io/v1', 'Event', 'events', 'ev'],
  ['networking.k8s.io/v1', 'IPAddress', 'ipaddresses', 'ip'],
  ['networking.k8s.io/v1', 'ServiceCIDR', 'servicecidrs'],
];

/** A line to add to the error about a kind in a file. Shape: '' where Kubernetes lacks it, too */
export function noteAbsentKind(apiVersion: string, kind: string): string {
  return formatNote(rows.find((row) => row[0] === apiVersion && row[1] === kind));
}

/** The same for a resource that a command line names. Shape: `group` may be cut short, or '' */
export function noteAbsentResource(name: string, group: string): string {
  const fits = ([apiVersion, kind, ...names]: Row): boolean =>
    apiVersion.startsWith(group) && [kind.toLowerCase(), ...names].includes(name);
  return formatNote(rows.find(fits));
}

function formatNote(row: Row | undefined): string {
  return row ? `\n${row[1]} (${row[0]}) is built into Kubernetes, but is not part of this lab` : '';
}
