import type { Container, PodSpec } from '../kinds/index.ts';
import { parseQuantity } from '../quantity.ts';

/** Quantities by resource name, such as `{ cpu: '500m' }`. */
export type Amounts = Readonly<Record<string, string>>;

/** Parses a quantity into thousandths of a unit. An invalid quantity counts as 0. */
export function valueOf(quantity = '0'): bigint {
  return parseQuantity(quantity) ?? 0n;
}

/** Formats thousandths in the largest whole unit. Uses a binary suffix if `like` has one. */
export function formatQuantity(thousandths: bigint, like: string): string {
  if (thousandths % 1_000n !== 0n) return `${thousandths}m`;
  const isBinary = like.endsWith('i') && thousandths >= 1_024_000n;
  const base = isBinary ? 1_024n : 1_000n;
  const units = isBinary ? ['Ki', 'Mi', 'Gi', 'Ti', 'Pi'] : ['k', 'M', 'G', 'T', 'P'];
  let [count, suffix] = [thousandths / 1_000n, ''];
  for (const unit of units) {
    if (count === 0n || count % base !== 0n) break;
    [count, suffix] = [count / base, unit];
  }
  return count + suffix;
}

/** The form in which Kubernetes shows a quantity: `1.5Gi` becomes `1536Mi`. */
export function canonicalAmount(quantity: string): string {
  return formatQuantity(valueOf(quantity), quantity);
}

export function canonicalAmounts(amounts: Amounts): Record<string, string> {
  return Object.fromEntries(
    Object.entries(amounts).map(([name, one]) => [name, canonicalAmount(one)]),
  );
}

function combine(a: Amounts, b: Amounts, join: (x: bigint, y: bigint) => bigint): Amounts {
  const result = { ...a };
  for (const [name, quantity] of Object.entries(b)) {
    const before = valueOf(a[name]);
    result[name] = formatQuantity(join(before, valueOf(quantity)), before ? a[name]! : quantity);
  }
  return result;
}

export function addAmounts(a: Amounts, b: Amounts): Amounts {
  return combine(a, b, (x, y) => x + y);
}

export function subtractAmounts(a: Amounts, b: Amounts): Amounts {
  return combine(a, b, (x, y) => x - y);
}

export function pickAmounts(amounts: Amounts, isKept: (name: string) => boolean): Amounts {
  return Object.fromEntries(Object.entries(amounts).filter(([name]) => isKept(name)));
}

/**
 * Returns a pod's total requests or limits: the sum over its containers and sidecars, or the peak
 * during initialization if that is higher.
 */
export function totalOf(spec: PodSpec, side: 'requests' | 'limits'): Amounts {
  const of = ({ resources }: Container): Amounts => resources?.[side] ?? {};
  const larger = (x: bigint, y: bigint): bigint => (x > y ? x : y);
  let sidecars: Amounts = {};
  let peak: Amounts = {};
  for (const container of spec.initContainers ?? []) {
    const running = addAmounts(sidecars, of(container));
    if (container.restartPolicy === 'Always') sidecars = running;
    peak = combine(peak, running, larger);
  }
  return combine(spec.containers.map(of).reduce(addAmounts, sidecars), peak, larger);
}
