/* The frontmatter's `clusterGeneration`, which keeps a file on an earlier release's cluster. */
import {
  FIRST_GENERATION,
  generationOf,
  isGeneration,
  LATEST_GENERATION,
  versionOf,
} from '../topology/generations.ts';
import type { TopologySpec } from '../topology/spec.ts';
import type { Warning } from './markdown-lab.ts';
import { findNearMiss } from '../shell/near-miss.ts';
import type { Field } from './yaml-fields.ts';

/** It's at the top level because `cluster` may be only a playground's name. */
export const PIN_KEY = 'clusterGeneration';

/** @param topology undefined if `cluster` has a mistake, so that its version can't be checked */
export function readPin(pin: Field, topology: TopologySpec | undefined): number {
  if (pin.isText && /^v?\d+\.\d+\.\d+$/.test(pin.text())) {
    pin.fail(
      `${pin.name} takes a generation from ${FIRST_GENERATION} to ${LATEST_GENERATION}, not a release number. “Cluster generations” in docs/compatibility.md lists each release’s.`,
    );
  }
  if (numberIn(pin) > LATEST_GENERATION) {
    pin.fail(
      `${pin.name} is ${pin.text()}, but this release’s latest is ${LATEST_GENERATION}. Lower it, or use a newer release of Quorate.`,
    );
  }
  const generation = pin.wholeNumber(FIRST_GENERATION, LATEST_GENERATION);
  if (topology === undefined) return generation;

  const pinned = { ...topology, generation };
  const version = versionOf(pinned);
  if (generationOf(pinned).kubernetes.includes(version)) return generation;
  return pin.fail(
    `Generation ${generation} has no Kubernetes ${version}. Raise ${pin.name}, or lower \`version\`.`,
  );
}

/** Whether an unknown key is probably meant as the pin. */
export function looksLikePin(field: Field): boolean {
  if (field.key === 'generation') return isGeneration(numberIn(field));
  return findNearMiss(field.key, [PIN_KEY]) !== undefined;
}

/** These aren't errors, since released files may have such keys for another tool. */
export function findIgnoredPins(fields: ReadonlyMap<string, Field>): Warning[] {
  return [...fields.values()].filter(looksLikePin).map(({ line, name }) => ({
    line,
    message: `${name} is ignored. Did you mean \`${PIN_KEY}\`?`,
  }));
}

function numberIn(field: Field): number {
  return field.isText && /^\d+$/.test(field.text()) ? Number(field.text()) : NaN;
}
