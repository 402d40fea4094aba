import { checkMeta } from './meta-rule.ts';
import type { Decoded } from './decode.ts';
import type { FieldError } from './field-error.ts';
import type { KubeObject } from './object.ts';
import { fieldOf } from './selector.ts';

export type Verb =
  'create' | 'delete' | 'deletecollection' | 'get' | 'list' | 'patch' | 'update' | 'watch';

/** What a cell of a table holds. */
export type Cell = string | number | boolean | null;

/** One column that `kubectl get` prints. `cell` is given the time in seconds since 1970. */
export interface Column<T extends KubeObject = KubeObject> {
  readonly name: string;
  readonly type?: 'string' | 'integer' | 'number' | 'boolean' | 'date';
  readonly format?: string;
  readonly description: string;
  /** 0 is always printed, 1 with `-o wide`. */
  readonly priority?: number;
  cell(object: T, nowSeconds: number): Cell;
}

/** A path below an object: `/status`, `/finalize`. */
export interface Subresource {
  readonly name: string;
  readonly verbs: readonly Verb[];
  /** What is read and written there, where that is another kind. */
  readonly answers?: Pick<Kind, 'kind'> & Partial<Pick<Kind, 'group' | 'version'>>;
  /** What holds for a write to it, where that is neither the kind's rule nor that of `/status`. */
  readonly rule?: SubresourceRule;
}

/** How a path below an object changes one part of it, which the object itself keeps as it is. */
export interface SubresourceRule {
  /** Takes all from `old` but that part. */
  prepare(draft: KubeObject, old: KubeObject): void;
  validate(draft: KubeObject, old: KubeObject): FieldError[];
}

/**
 * All that the API server knows of one kind, and all that sets it apart from the others.
 *
 * The functions that prepare and set defaults change the draft that they are given: the registry
 * owns it and nobody else has seen it yet.
 */
export interface Kind<T extends KubeObject = KubeObject> {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  /** Its name in the type tables, where another group or version has a kind of the same name. */
  readonly typeName?: string;
  readonly plural: string;
  readonly singular: string;
  readonly shortNames: readonly string[];
  readonly categories: readonly string[];
  readonly isNamespaced: boolean;
  /** False for a question that is answered and forgotten. */
  readonly isStored: boolean;
  readonly verbs: readonly Verb[];
  readonly subresources: readonly Subresource[];
  /** Fields that a field selector may name, besides `metadata.name` and `metadata.namespace`. */
  readonly selectableFields: readonly string[];
  /** What a field selector finds there. */
  readField(object: T, path: string): string;
  readonly storageVersionHash: string;
  /** The folder in etcd. Nodes lie under their old name, `minions`. */
  readonly storageName: string;
  readonly columns: readonly Column<T>[];
  /** True where `spec` counts generations. */
  readonly hasGeneration: boolean;
  /** A PUT without a `resourceVersion` takes the place of whatever is there. */
  readonly allowsUnconditionalUpdate: boolean;
  /** A PUT makes an object that is not there. */
  readonly allowsCreateOnUpdate: boolean;
  /** What everybody is told who still asks for the kind. */
  readonly deprecation?: string;
  /** How long a stored object lives. Units: seconds; left out: for ever. */
  readonly ttlSeconds?: number;
  /** Most labs never have one, so its watch cache starts at the first request, not at boot. */
  readonly isCachedOnDemand?: boolean;
  /** The on-demand module with the kind's rules. Until `loadKind` has run, it has only names. */
  readonly module?: string;
  /** Takes the place of the type table for a definition and its custom resources. */
  readonly schema?: {
    decode(json: unknown): Decoded<Partial<KubeObject>> | string;
    warningsOf?(object: KubeObject): string[];
  };
  /** Only a custom resource has one. */
  readonly customListKind?: string;
  /** Where `/scale` finds the replicas, if not in `spec.replicas`. */
  readonly scale?: {
    read(object: KubeObject): KubeObject;
    write(object: KubeObject, replicas: number): KubeObject;
  };
  checkName(name: string): string[];
  setDefaults(draft: T): void;
  validate(object: T, old?: T): FieldError[];
  prepareForCreate(draft: T): void;
  /**
   * Gives a draft what no two objects of the kind may have, as Services have addresses.
   *
   * Shape:  `others` are all that there are; `pick(n)` draws a number below n
   * Errors: what the draft asks for is another's
   */
  allocate?(draft: T, others: readonly T[], pick: (below: number) => number): FieldError[];
  prepareForUpdate(draft: T, old: T): void;
  /** What a write to `/status` may change: all but that is taken from `old`. */
  prepareForStatus(draft: T, old: T): void;
  /** How long a delete waits for the object's own end. Units: seconds; 0: it goes at once. */
  gracePeriod(object: T): number;
  /** Who still has to let go before a deleted object is gone. */
  finalizersOf(object: T): readonly string[];
  /** Shows in a draft that it is being deleted. */
  prepareForDelete(draft: T): void;
}

/** What a kind has to say itself; the rest is what most kinds do. */
export type KindSpec<T extends KubeObject> = Pick<Kind<T>, 'kind' | 'columns' | 'checkName'> &
  Partial<Kind<T>>;

const allVerbs: readonly Verb[] = [
  ...(['create', 'delete', 'deletecollection', 'get'] as const),
  ...(['list', 'patch', 'update', 'watch'] as const),
];

export const statusSubresource: Subresource = {
  name: 'status',
  verbs: ['get', 'patch', 'update'],
};

/** Leads on to the server behind the object. Shape: `kind` is what its query is read as */
export function proxySubresource(kind: string): Subresource {
  const verbs = ['create', 'delete', 'get', 'patch', 'update'] as const;
  return { name: 'proxy', verbs, answers: { kind } };
}

/** Makes a kind out of what sets it apart. */
export function defineKind<T extends KubeObject>(spec: KindSpec<T>): Kind<T> {
  const singular = spec.kind.toLowerCase();
  const hasStatus = spec.subresources?.some(({ name }) => name === 'status') ?? false;
  const kind: Kind<T> = {
    group: '',
    version: 'v1',
    plural: `${singular}s`,
    singular,
    shortNames: [],
    categories: [],
    isNamespaced: true,
    isStored: true,
    verbs: allVerbs,
    subresources: [],
    selectableFields: [],
    readField: fieldOf,
    storageVersionHash: '',
    storageName: spec.plural ?? `${singular}s`,
    hasGeneration: false,
    allowsUnconditionalUpdate: true,
    allowsCreateOnUpdate: false,
    setDefaults: () => undefined,
    prepareForCreate: (draft) => {
      if (hasStatus) delete draft.status;
    },
    prepareForUpdate: (draft, old) => {
      if (hasStatus) copyField(old, draft, 'status');
    },
    prepareForStatus: (draft, old) => {
      copyField(old, draft, 'spec');
      draft.metadata = { ...old.metadata, ...resourceVersionOf(draft) };
    },
    gracePeriod: () => 0,
    finalizersOf: ({ metadata }) => metadata.finalizers ?? [],
    prepareForDelete: () => undefined,
    ...spec,
    validate: (object, old) => [
      ...checkMeta(object, kind, old),
      ...(spec.validate?.(object, old) ?? []),
    ],
  };
  return kind;
}

/** What discovery and storage need to know about a kind whose rules load on demand. */
export type KindNames = Pick<Kind, 'kind'> &
  Required<Pick<Kind, 'module'>> &
  Partial<
    Pick<
      Kind,
      | 'group'
      | 'plural'
      | 'shortNames'
      | 'categories'
      | 'isNamespaced'
      | 'subresources'
      | 'storageName'
      | 'storageVersionHash'
    >
  >;

/** The rest of such a kind: columns, defaults, validation and so on. */
export type KindRules<T extends KubeObject = KubeObject> = Omit<KindSpec<T>, keyof KindNames>;

const incomplete = new Map<Kind, KindNames>();

/** Makes a kind that has only names until `completeKind` adds its rules. */
export function declareKind<T extends KubeObject>(names: KindNames): Kind<T> {
  const checkName = (): never => {
    throw new Error(`Call loadKind before validating a ${names.kind}.`);
  };
  const kind = defineKind<T>({ ...names, isCachedOnDemand: true, columns: [], checkName });
  incomplete.set(kind, names);
  return kind;
}

/** Changes the kind in place, because registries and informers already refer to it. */
export function completeKind(kind: Kind, rules: KindRules): void {
  const names = incomplete.get(kind);
  if (names) Object.assign(kind, defineKind({ ...names, isCachedOnDemand: true, ...rules }));
  incomplete.delete(kind);
}

/** Gives `to` the field of `from`, or takes it away where `from` has none. */
export function copyField<T extends object>(from: T, to: T, field: keyof T): void {
  if (from[field] === undefined) delete to[field];
  else to[field] = from[field];
}

function resourceVersionOf({ metadata }: KubeObject): { resourceVersion?: string } {
  const { resourceVersion } = metadata;
  return resourceVersion === undefined ? {} : { resourceVersion };
}

/** Shape: `v1`, `coordination.k8s.io/v1` */
export function groupVersionOf({ group, version }: { group: string; version: string }): string {
  return group === '' ? version : `${group}/${version}`;
}
