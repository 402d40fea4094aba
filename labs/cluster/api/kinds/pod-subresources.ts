import { defineKind, type Kind } from '../kind.ts';
import type { KubeObject } from '../object.ts';
import { ageColumn, nameColumn } from './column-table.ts';
import type { ObjectReference } from './event.ts';

/** Sent by the scheduler to assign a pod to a node. */
export interface Binding extends KubeObject {
  target?: ObjectReference;
}

export interface Eviction extends KubeObject {
  deleteOptions?: {
    gracePeriodSeconds?: number;
    propagationPolicy?: string;
    dryRun?: string[];
    preconditions?: { uid?: string; resourceVersion?: string };
  };
}

const columns = [nameColumn, ageColumn];

/** Bindings and Evictions are never stored. They're only posted to pod subresources. */
export const bindingKind: Kind<Binding> = defineKind<Binding>({
  kind: 'Binding',
  columns,
  checkName: () => [],
});

export const evictionKind: Kind<Eviction> = defineKind<Eviction>({
  group: 'policy',
  kind: 'Eviction',
  columns,
  checkName: () => [],
});
