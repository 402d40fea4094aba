import type { Taint } from './kinds/node.ts';
import type { Toleration } from './kinds/pod-spec.ts';

/** Source: component-helpers scheduling/corev1 `ToleratesTaint` */
export function tolerates(
  { effect, key, operator, value }: Toleration,
  taint: Pick<Taint, 'effect' | 'key' | 'value'>,
): boolean {
  if (effect && effect !== taint.effect) return false;
  if (key && key !== taint.key) return false;
  return operator === 'Exists' || (value ?? '') === (taint.value ?? '');
}
