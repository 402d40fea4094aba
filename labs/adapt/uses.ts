/* Finds the words in a runbook's commands that may need a value, and the names that it creates. */
import { valuesOf, withoutComments, withoutHereDocuments, type Call } from './calls.ts';
import type { Entry } from './entry.ts';
import { parseKubectl, withContainerCalls } from './kubectl.ts';
import { findMissingProgram, isAbbreviated } from './obstacles.ts';
import { findOutputs } from './operands.ts';
import { findPlaceholders } from './placeholders.ts';
import { findSlots, type Slot } from './slots.ts';
import { isLowercaseRole } from './value-table.ts';
import { findVariables, Variables } from './variables.ts';

export interface Use {
  readonly entry: Entry;
  readonly calls: readonly Call[];
  readonly slots: readonly Slot[];
  readonly placeholders: readonly string[];
}

export const STATIC_POD = /^(etcd|kube-(?:apiserver|scheduler|controller-manager))-(.+)/;
const CAPITALS = /^[A-Z][A-Z\d_-]*$/;

export function findUses(entries: readonly Entry[]): Use[] {
  const variables = new Variables();
  const assigned = new Variables();
  for (const { text } of entries) assigned.run(text);
  return entries.flatMap((entry) => {
    const text = entry.text.replaceAll(/\$\{(\w+)\}(?!\w)/g, '$$$1');
    const own = variables.run(text);
    // A manual step is for the team's own cluster, where the lab's values would be wrong.
    if (own.some(findMissingProgram) || own.some(isAbbreviated)) return [];
    const calls = withContainerCalls(own);
    const slots = calls.flatMap(findSlots);
    const capitals = slots.flatMap(({ role, word }) => {
      const parts = role === 'pod' ? [STATIC_POD.exec(word)?.[2] ?? word] : word.split('@');
      return isLowercaseRole(role) ? parts.filter((part) => CAPITALS.test(part)) : [];
    });
    // A value replaces a variable everywhere, which would undo a later assignment.
    const script = text.includes('kubectl') ? text : withoutHereDocuments(text);
    const unset = findVariables(script).filter((name) => !assigned.has(name));
    const marked = findPlaceholders(withoutComments(text));
    const placeholders = [...marked, ...capitals, ...unset.map((name) => `$${name}`)];
    return { entry, calls, slots, placeholders };
  });
}

export function findCreated(call: Call): string[] {
  const kubectl = parseKubectl(call);
  const isCreating = kubectl?.verb === 'create' || kubectl?.verb === 'run';
  const isConfiguring = kubectl?.subcommand === 'set-cluster';
  return [
    ...(isConfiguring ? valuesOf(call.args, '--kubeconfig') : []),
    ...findOutputs(call),
    ...(isCreating ? kubectl.targets.map(({ name }) => name) : []),
  ];
}
