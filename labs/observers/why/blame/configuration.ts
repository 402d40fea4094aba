/* Finds the edit that keeps a component from starting or working. */
import { parseOneYaml } from '../../../cluster/encoding/yaml/yaml.ts';
import { manifestPath } from '../../../topology/static-pods.ts';
import type { ObservedHost } from '../../state/hosts.ts';
import type { Cause } from '../finding.ts';
import type { World } from '../world.ts';
import {
  describeFileChange,
  isInEffect,
  listFileChanges,
  listStanding,
  type FileChange,
} from './files.ts';
import { isUnitFile, loadTimeOfUnit } from './load-times.ts';

/** The files that a component reads without a flag that names them. */
const USUAL_PATHS: Readonly<Record<string, readonly string[]>> = {
  kubelet: ['/var/lib/kubelet/', '/etc/kubernetes/kubelet.conf', '/etc/kubernetes/pki/ca.crt'],
  containerd: ['/etc/containerd/config.toml'],
  haproxy: ['/etc/haproxy/haproxy.cfg'],
  keepalived: ['/etc/keepalived/'],
  etcd: ['/etc/etcd/'],
};

/** Tests whether a component reads a path. */
export function matchFilesOf(host: ObservedHost, name: string): (path: string) => boolean {
  const { files, systemd } = host.machine;
  const definition = systemd.find(`${name}.service`)?.mainProcess?.argv.join(' ');
  const named = (definition ?? files.read(manifestPath(name)))?.match(/(?<==)\/[\w./-]+/g) ?? [];
  const paths = [manifestPath(name), ...named, ...(USUAL_PATHS[name] ?? [])];
  const ownFile = new RegExp(`/(systemd/system|default|s?bin)/${name}(\\.service(\\.d/.*)?)?$`);
  return (path) =>
    ownFile.test(path) ||
    paths.some(
      (one) => (one.endsWith('/') && path.startsWith(one)) || `${one}/`.startsWith(`${path}/`),
    );
}

/** The changes to a component's files that were in effect at `untilUs`, oldest first. */
export function listConfigChanges(
  world: World,
  host: ObservedHost,
  name: string,
  { untilUs = Infinity, canUndoHarm = false } = {},
): FileChange[] {
  const all = listFileChanges(world, host, matchFilesOf(host, name));
  return [...new Set(all.map(({ path }) => path))]
    .flatMap((path) => {
      const readUs = isUnitFile(path) ? loadTimeOfUnit(world, host, name, path, untilUs) : untilUs;
      const own = all.filter((one) => one.path === path && one.change.atUs <= readUs);
      const text = own.at(-1)?.after;
      const isWithdrawn = path.includes('.service.d') && (own[0]?.before ?? text) === undefined;
      const changes = canUndoHarm ? own : listStanding(world, host, path, readUs);
      return isWithdrawn ? [] : changes.filter((one) => isInEffect(one, text));
    })
    .sort((a, b) => a.change.number - b.change.number);
}

/**
 * The edit that an error points to. If none does, it's the only edit since the component last
 * started well. Among several, it would be a guess.
 */
export function blameConfig(
  world: World,
  host: ObservedHost,
  name: string,
  error: string,
  { isNamedOnly = false, untilUs = Infinity } = {},
): Cause[] {
  // Encrypted data outlives its key, so going back to an older configuration is no repair.
  const canUndoHarm = error.includes('encryption-provider');
  const changes = listConfigChanges(world, host, name, { untilUs, canUndoHarm });
  const named = changes.filter((change) => isNamedIn(error, change));
  const goodStartUs = world.changes.goodStartsUs.get(`${host.name}/${name}`) ?? -1;
  const untried = changes.filter(({ change }) => change.atUs > goodStartUs);
  const byPath = untried.filter(({ path }) => error.includes(path));
  const suspects = [byPath, isNamedOnly ? [] : untried].find((list) => list.length > 0) ?? [];
  const isOne = new Set(suspects.map(({ change }) => change.argv ?? change)).size === 1;
  return (named.length > 0 ? named : isOne ? suspects.slice(-1) : []).map(describeFileChange);
}

/** Whether an error is about the file that a change removed or broke, or a word in the change. */
function isNamedIn(error: string, change: FileChange): boolean {
  if (change.after === undefined) return error.includes(change.path);
  const isInvalid = (text = ''): boolean => typeof parseOneYaml(text) === 'string';
  if (/\byaml: line/.test(error)) return isInvalid(change.after) && !isInvalid(change.before);
  return mentionsDifference(error, change.before ?? '', change.after);
}

export function mentionsDifference(error: string, before: string, after: string): boolean {
  const wordsOf = (text: string): Set<string> =>
    new Set(text.replace(/^\s*#.*$/gm, '').match(/[\w/][\w./-]{2,}\w/g));
  const [old, now, said] = [wordsOf(before), wordsOf(after), wordsOf(error)];
  // A new file is full of ordinary words, so only those that look like a flag or a path count.
  const isTelling = (word: string): boolean => before !== '' || /[/-]/.test(word);
  return [...said].some((word) => old.has(word) !== now.has(word) && isTelling(word));
}

/** Names the files to look at, for a chain that stops because it would have to guess. */
export function listSuspects(world: World, host: ObservedHost, name: string): string {
  const paths = new Set(listConfigChanges(world, host, name).map(({ path }) => `\`${path}\``));
  return paths.size > 0 ? ` These files of its own have changed: ${[...paths].join(', ')}.` : '';
}
