import { forbidden, type Kind, type KubeObject, type Status } from '../../api/index.ts';
import type { Random, Task } from '../../kernel/index.ts';
import type { Authorizer } from '../authorization/index.ts';
import type { User } from '../pipeline/request.ts';

/** What plugins may look at besides the object itself. */
export interface Surroundings {
  readonly authorizer: Authorizer;
  /**
   * An object of any kind: from the server's memory, and where it is not there from etcd.
   *
   * Errors: undefined where there is none; a Status where etcd does not answer
   */
  find<T extends KubeObject>(
    kind: Kind<T>,
    namespace: string,
    name: string,
    deadlineUs: number,
  ): Task<T | Status | undefined>;
  /** All objects of a kind that the server knows at the moment. */
  listKnown<T extends KubeObject>(kind: Kind<T>): readonly T[];
  /**
   * The objects of a kind that loads on demand, in one namespace or, for '', in all. It reads etcd,
   * but only in a cluster that has used the kind.
   */
  listUsed<T extends KubeObject>(
    kind: Kind<T>,
    namespace: string,
    deadlineUs: number,
  ): Task<readonly T[] | Status>;
  /** Writes a status as the server itself. Returns undefined if the object has changed. */
  writeStatus(
    kind: Kind,
    object: KubeObject,
    deadlineUs: number,
  ): Task<KubeObject | Status | undefined>;
  /** The number and stored size of a kind's objects, according to the watch cache. */
  usageOf(kind: Kind): { readonly count: number; readonly bytes: number };
}

/** What is about to happen to an object. */
export interface Admission {
  readonly kind: Kind;
  readonly operation: 'create' | 'update' | 'delete';
  readonly subresource: string;
  readonly isDryRun: boolean;
  readonly user: User;
  readonly namespace: string;
  readonly name: string;
  /** The draft of a write; what is there, for a delete. */
  readonly object: KubeObject;
  /** What is there, where something is. */
  readonly old: KubeObject | undefined;
  /** When the request is given up. Units: microseconds of virtual time */
  readonly deadlineUs: number;
  readonly surroundings: Surroundings;
  /** Plugins append the warnings that the client should see. */
  readonly warnings: string[];
  /** For names that a plugin makes up. */
  readonly random: () => Random;
}

/** A plugin changes the draft, or says why not. */
export interface Plugin {
  readonly name: string;
  /** The kinds that it is about; all where left out. */
  readonly kinds?: readonly string[];
  admit(admission: Admission): Task<Status | undefined>;
}

/** Rejects the request. Upstream hasn't generated a name at this stage, and shows its prefix. */
export function refuse({ kind, name, object, operation }: Admission, why: string): Status {
  const { generateName } = object.metadata;
  const isGenerated = operation === 'create' && generateName && name.startsWith(generateName);
  const resource = { group: kind.group, resource: kind.plural };
  return forbidden(resource, isGenerated ? generateName : name, why);
}
