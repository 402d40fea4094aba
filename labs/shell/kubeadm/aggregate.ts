/** Joins several errors into one. Source: apimachinery pkg/util/errors `Aggregate` */
export function aggregate(errors: readonly string[]): string | undefined {
  const distinct = [...new Set(errors)];
  return distinct.length > 1 ? `[${distinct.join(', ')}]` : distinct[0];
}
