/* Works out the commands that a project's install instructions would give for the dropped files. */
import { codeSpan } from '../../ui/code-span.ts';
import { listObjects, type ListedObject } from './list-objects.ts';

export interface ApplyPlan {
  readonly command: string;
  /** What the reader should know about it, with `code` in backticks. */
  readonly notes: readonly string[];
}

/** Returns `-f` arguments for these files. One that ends in a slash is a directory. */
export type Shorten = (paths: readonly string[]) => Promise<string[]>;

interface Manifest {
  /** Relative to the home directory. */
  readonly path: string;
  readonly size: number;
  readonly objects: readonly ListedObject[];
}

const CRD = 'CustomResourceDefinition';
const WAIT = 'kubectl wait --for=condition=Established crd --all';
/** Client-side apply copies an object into an annotation, which holds 256 KiB of JSON. */
const CLIENT_SIDE_OBJECT_MAX = 192 * 1024;
/** Those copies also double the size of everything, and the lab's etcd holds 16 MiB. */
const CLIENT_SIDE_TOTAL_MAX = 4 * 1024 * 1024;
/** Up to this size, files may be applied twice if that makes the command shorter. */
const REPEATED_MAX = 64 * 1024;
const BUILT_IN_NAMESPACE = /^(default|kube-(system|public|node-lease))$/;
/** Only a valid name goes into a command line. */
const NAMESPACE_NAME = /^[a-z\d]([a-z\d-]{0,61}[a-z\d])?$/;
const NAMESPACES_CREATED_MAX = 50;
const DUPLICATES_LISTED = 5;

/** `texts` has the text of each saved file, by path. */
export async function planApply(
  texts: ReadonlyMap<string, string>,
  shorten: Shorten,
): Promise<ApplyPlan> {
  const files: Manifest[] = [];
  for (const [path, text] of texts) {
    files.push({ path, size: text.length, objects: listObjects(text) });
  }
  const objects = files.flatMap((file) => file.objects);
  const passes = await planPasses(files, shorten);
  const ordered = passes.flat().flatMap((source) => files.filter((one) => isIn(source, one)));
  const assumed = findAssumedNamespace(objects);
  const early = findEarlyNamespaces(ordered, assumed).slice(0, NAMESPACES_CREATED_MAX);
  const isServerSide =
    objects.some(({ size }) => size > CLIENT_SIDE_OBJECT_MAX) ||
    sizeOf(files) > CLIENT_SIDE_TOTAL_MAX;
  const apply = [
    'kubectl apply',
    ...(assumed === undefined ? [] : [`-n ${assumed}`]),
    ...(isServerSide ? ['--server-side --force-conflicts'] : []),
  ];
  const applies = passes.map((sources) => [...apply, ...sources.map(formatSource)].join(' '));
  const command = [...early.map(formatCreate), applies.join(`; ${WAIT}; `)].join('; ');
  const undeclared = early.filter((name) => !objects.some((one) => isNamespace(one, name)));
  const notes = findDuplicates(ordered, assumed ?? 'default');
  if (assumed !== undefined) {
    notes.push(`Using the namespace ${codeSpan(assumed)}, which the RBAC bindings expect.`);
  } else if (undeclared.length > 0) {
    const names = undeclared.map(codeSpan).join(', ');
    notes.push(`Namespaces that the files use but don’t define are created if missing: ${names}.`);
  }
  return { command, notes };
}

/** Lists the `-f` arguments of each `kubectl apply`. Files that use their own CRDs need two. */
async function planPasses(files: readonly Manifest[], shorten: Shorten): Promise<string[][]> {
  const sourcesOf = (some: readonly Manifest[]): Promise<string[]> =>
    shorten(some.map(({ path }) => path));
  const having = (kind: string): Manifest[] =>
    files.filter(({ objects }) => objects.some((object) => object.kind === kind));
  const first = new Set([...having('Namespace'), ...having(CRD)]);
  const definitions = files.flatMap(({ objects }) => objects.filter(({ kind }) => kind === CRD));
  // A CRD's name is PLURAL.GROUP.
  const groups = new Set(definitions.map(({ name }) => name.slice(name.indexOf('.') + 1)));
  const needsWait = ({ objects }: Manifest): boolean =>
    objects.some(({ group }) => group !== '' && groups.has(group));
  const rest = files.filter((file) => !first.has(file) || needsWait(file));
  const before = await sourcesOf([...first]);
  const [short, exact] = [await sourcesOf(files), await sourcesOf(rest)];
  const mayRepeat = sizeOf([...first]) <= REPEATED_MAX && short.length <= exact.length;
  const after = mayRepeat ? short : exact;
  return files.some(needsWait) ? [before, after] : [[...new Set([...before, ...after])]];
}

/**
 * Some installs, such as Argo CD's, name no namespace and must be applied with `-n`. The bindings
 * for their ServiceAccounts show which one.
 */
function findAssumedNamespace(objects: readonly ListedObject[]): string | undefined {
  if (objects.some(({ namespace }) => namespace !== '')) return undefined;
  const accounts = objects.filter(({ kind }) => kind === 'ServiceAccount').map(({ name }) => name);
  const [first = '', second] = new Set(
    objects
      .flatMap(({ subjects }) => subjects)
      .filter(({ name, namespace }) => namespace !== '' && accounts.includes(name))
      .map(({ namespace }) => namespace),
  );
  const isClear = second === undefined && first !== 'default' && NAMESPACE_NAME.test(first);
  return isClear ? first : undefined;
}

/** The namespaces that are used before the files define them, if they ever do. */
function findEarlyNamespaces(ordered: readonly Manifest[], assumed = ''): string[] {
  const defined = new Set<string>();
  const early = new Set<string>();
  for (const { kind, name, namespace } of ordered.flatMap(({ objects }) => objects)) {
    if (kind === 'Namespace') defined.add(name);
    else if (!defined.has(namespace || assumed)) early.add(namespace || assumed);
  }
  return [...early].filter((name) => NAMESPACE_NAME.test(name) && !BUILT_IN_NAMESPACE.test(name));
}

function findDuplicates(ordered: readonly Manifest[], defaultNamespace: string): string[] {
  const found = new Map<string, { readonly label: string; readonly paths: Set<string> }>();
  for (const { objects, path } of ordered) {
    for (const { group, kind, name, namespace } of objects) {
      // Repeating a Namespace is common and harmless.
      if (name === '' || kind === 'Namespace') continue;
      const id = [group, kind, namespace || defaultNamespace, name].join('/');
      const entry = found.get(id) ?? { label: codeSpan(`${kind}/${name}`), paths: new Set() };
      found.set(id, entry);
      // Keep the file that's applied last at the end.
      entry.paths.delete(path);
      entry.paths.add(path);
    }
  }
  const duplicates = [...found.values()].filter(({ paths }) => paths.size > 1);
  const notes = duplicates.slice(0, DUPLICATES_LISTED).map(({ label, paths }) => {
    const [earlier, last] = [...paths].slice(-2).map((path) => codeSpan(`~/${path}`));
    const count = paths.size > 2 ? `${paths.size} files, including` : 'both';
    return `${label} is defined in ${count} ${earlier} and ${last}. The last one wins.`;
  });
  const others = duplicates.length - notes.length;
  return others > 0 ? [...notes, `Other objects defined in several files: ${others}.`] : notes;
}

function isNamespace(object: ListedObject, name: string): boolean {
  return object.kind === 'Namespace' && object.name === name;
}

function isIn(source: string, { path }: Manifest): boolean {
  return source === path || source === path.slice(0, path.lastIndexOf('/') + 1);
}

function sizeOf(files: readonly Manifest[]): number {
  return files.reduce((sum, { size }) => sum + size, 0);
}

function formatCreate(name: string): string {
  return `kubectl get ns ${name} &>/dev/null || kubectl create ns ${name} --save-config`;
}

function formatSource(path: string): string {
  return `-f ~/${/^[\w./-]+$/.test(path) ? path : `'${path.replaceAll("'", "'\\''")}'`}`;
}
