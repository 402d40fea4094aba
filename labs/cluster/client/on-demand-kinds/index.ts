/**
 * Kinds that most labs never use, such as StatefulSet or Ingress.
 *
 * The initial bundle has only their names, and `loadKind` loads a kind's schema and rules. Nothing
 * watches these kinds at boot. Before the first write to one, the API server stores a UsedKind
 * object named after it. Components watch UsedKind objects to learn when to start an informer.
 *
 * Real components, by contrast, watch every kind that they handle from the start.
 */
import {
  addTypes,
  completeKind,
  qualifiedResourceOf,
  usageMarkerKind,
  type Kind,
  type KindRules,
} from '../../api/index.ts';
import { Condition, loadModule, wait, type Task } from '../../kernel/index.ts';
import type { SharedInformers } from '../informer/shared-informers.ts';

/**
 * Loads an on-demand kind's schema and rules, and does nothing for other kinds. Call it before
 * decoding, merging, validating or printing an object.
 */
export function* loadKind(kind: Kind | undefined): Task<void> {
  if (kind?.module === undefined) return;
  addTypes((yield* loadModule('more-types')).moreTypeTable);
  const { kindRules }: { kindRules: Record<string, KindRules> } = yield* loadModule(kind.module);
  completeKind(kind, kindRules[kind.kind]!);
}

/** Calls `onUsed` once per kind, when the cluster first stores an object of that kind. */
export function onKindUsed(
  informers: SharedInformers,
  kinds: readonly Kind[],
  onUsed: (kind: Kind) => void,
): void {
  const waiting = new Map(kinds.map((kind) => [qualifiedResourceOf(kind), kind]));
  informers.of(usageMarkerKind).onEvent({
    onAdd: ({ metadata: { name = '' } }) => {
      const kind = waiting.get(name);
      waiting.delete(name);
      if (kind) onUsed(kind);
    },
  });
}

/** Waits until the cluster uses one of these kinds. */
export function* awaitKindUsed(informers: SharedInformers, ...kinds: readonly Kind[]): Task<void> {
  const used = new Condition();
  let isUsed = false;
  onKindUsed(informers, kinds, () => {
    isUsed = true;
    used.notify();
  });
  if (!isUsed) yield* wait(used.changed);
}
