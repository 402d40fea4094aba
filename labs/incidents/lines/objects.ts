/* Shell lines that change or test API objects. */

/**
 * Returns a command that exits with 0 if a jq filter is true for the output of `kubectl get
 * OBJECTS`. `filter` must not contain single quotes.
 */
export function holds(objects: string, filter: string): string {
  return `json=$(kubectl get ${objects} -o json) && echo "$json" | jq -e '${filter}'`;
}

/** Merges YAML into a Deployment's pod spec. `podSpec` must not contain single quotes. */
export function patchPodSpec(deployment: string, podSpec: string): string {
  return `kubectl patch deployment ${deployment} -p 'spec: {template: {spec: ${podSpec}}}'`;
}

/** A jq filter: the first container of a Deployment requests at least this much CPU. */
export function requestsCpu(millicores: number): string {
  const request = '.spec.template.spec.containers[0].resources.requests.cpu // "0"';
  const inMillicores = 'if endswith("m") then rtrimstr("m") | tonumber else tonumber * 1000 end';
  return `(${request} | (${inMillicores}) >= ${millicores})`;
}
