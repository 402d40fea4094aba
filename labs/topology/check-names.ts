/* Validates names that nothing looks up until they're used, and that are then silently ignored. */
import { findNearMiss } from '../shell/near-miss.ts';
import { staticPodNames } from './static-pods.ts';

const UNITS = [...staticPodNames, 'kubelet', 'containerd', 'haproxy', 'keepalived', 'ssh'];
const DRAWN = [...UNITS.filter((unit) => unit !== 'ssh'), 'kube-proxy', 'kubectl'];

/** `Deployment/shop` or `Deployment/default/shop`. Any kind may be a custom resource's. */
const OBJECT = /^[A-Z]\w*(?:\/[^/\s]+){1,2}$/;
/** A program that the reader writes, such as `operator.ts`. */
const PROGRAM = /^[^/]+\.[cm]?[jt]s$/;

/** A sentence without its full stop, as are those below. Undefined if every field is known. */
export function checkFieldNames(owner: object, known: readonly string[]): string | undefined {
  const field = Object.keys(owner).find((name) => !known.includes(name));
  if (field === undefined) return undefined;
  return `\`${field}\` isn't a known field${guess(field, known)}. The fields are ${known.join(', ')}`;
}

/**
 * @param entries actions or starts, of which only those with a `unit` matter
 * @param source the lab's files and actions, which may add a unit by writing `NAME.service`
 */
export function checkUnits(entries: readonly unknown[], source: unknown): string | undefined {
  for (const entry of entries) {
    const { kind, unit } = { ...(entry as { kind?: string; unit?: string }) };
    if (unit === undefined || UNITS.includes(unit)) continue;
    if (JSON.stringify(source).includes(`/${unit}.service`)) continue;

    const meant = guess(String(unit).replace(/\.service$/, ''), UNITS);
    // A signal can also go to a container's program, whose name depends on its image.
    if (kind === 'kill' && meant === '') continue;
    return `there's no unit '${unit}'${meant}. The units and static pods are ${UNITS.join(', ')}`;
  }
  return undefined;
}

export function checkHighlight(
  names: readonly string[],
  hosts: readonly string[],
  zones: readonly (string | undefined)[],
): string | undefined {
  if (!Array.isArray(names)) return '`highlight` must be a list';
  const onHosts = hosts.flatMap((host) => DRAWN.map((component) => `${host}/${component}`));
  const known = [...hosts, ...DRAWN, ...onHosts, ...zones.filter((zone) => zone !== undefined)];
  const wrong = names.find(
    (name) => !known.includes(name) && !OBJECT.test(name) && !PROGRAM.test(name),
  );
  if (wrong === undefined) return undefined;
  const choices = `a host (${hosts.join(', ')}), a component (${DRAWN.join(', ')}), HOST/COMPONENT`;
  return `\`highlight\` can't have '${wrong}'. Use ${choices}, or an object such as Deployment/shop`;
}

function guess(word: string, names: readonly string[]): string {
  const near = names.find((name) => [word, `kube-${word}`].includes(name));
  const meant = near ?? findNearMiss(word, names);
  return meant === undefined ? '' : ` (did you mean \`${meant}\`?)`;
}
