import { encodeJson, isSame, nameAlphabet, type PodTemplate } from '../../api/index.ts';
import { hash32 } from '../../kernel/index.ts';

/** The label that identifies the template a pod was created from. */
export const HASH_LABEL = 'pod-template-hash';

/**
 * Hashes a pod template into a name suffix such as `7d876db474`. We hash the template's JSON,
 * whereas upstream hashes a dump of the Go struct.
 *
 * Source: controller_utils.go `ComputeHash`; apimachinery util/rand `SafeEncodeString`
 */
export function templateHash(template: PodTemplate, collisions = 0): string {
  // Leave out the deprecated `serviceAccount` alias. Including it would change the hashes, and so
  // the pod names that saved labs refer to.
  const { serviceAccount: _alias, ...spec } = template.spec;
  const digits = String(hash32(`${encodeJson({ ...template, spec })}${collisions || ''}`));
  return [...digits].map((digit) => nameAlphabet[digit.charCodeAt(0) % 27]).join('');
}

/** Compares two templates, ignoring the `pod-template-hash` label. */
export function isSameTemplate(a: PodTemplate, b: PodTemplate): boolean {
  return isSame(withoutHash(a), withoutHash(b));
}

function withoutHash({ metadata, ...template }: PodTemplate): object {
  const { [HASH_LABEL]: _hash, ...labels } = metadata?.labels ?? {};
  return { ...template, labels, annotations: metadata?.annotations ?? {} };
}
