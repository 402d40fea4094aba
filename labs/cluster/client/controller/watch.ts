import { isSame, type Kind, type KubeObject } from '../../api/index.ts';
import type { WatchContext } from './context.ts';

/** An informer notification. `existing` is an object that was there when the controller started. */
export interface Change<T> {
  readonly type: 'existing' | 'add' | 'update' | 'delete';
  readonly object: T;
  /** Set for updates. */
  readonly old?: T;
}

export type Predicate<T, S = unknown> = (change: Change<T>, context: WatchContext<S>) => boolean;

/** A kind that a controller watches, and the keys to reconcile after each change. */
export interface Watch<S = unknown> {
  readonly kind: Kind;
  keysFor(change: Change<KubeObject>, context: WatchContext<S>): readonly string[];
}

/**
 * Reconciles the keys that `toKeys` returns for a changed object. After a label change, `toKeys`
 * also runs on the old version, so that objects which no longer select it are reconciled too.
 */
export function watch<T extends KubeObject, S = unknown>(
  kind: Kind<T>,
  toKeys: (object: T, context: WatchContext<S>) => readonly string[],
  predicate?: Predicate<T, S>,
): Watch<S> {
  return {
    kind,
    keysFor(change: Change<T>, context: WatchContext<S>): readonly string[] {
      if (predicate && !predicate(change, context)) return [];
      const { object, old } = change;
      const isRelabelled = old && !isSame(old.metadata.labels, object.metadata.labels);
      return [...(isRelabelled ? toKeys(old, context) : []), ...toKeys(object, context)];
    },
  };
}

export function on(...types: readonly Change<unknown>['type'][]): Predicate<unknown> {
  return ({ type }) => types.includes(type);
}

/** A predicate that drops updates which leave the selected fields unchanged. */
export function changed<T>(fieldsOf: (object: T) => unknown): Predicate<T> {
  return ({ object, old }) => old === undefined || !isSame(fieldsOf(old), fieldsOf(object));
}
