/**
 * Formats several errors as `[one, two]`, and one without brackets. Source: apimachinery
 * `Aggregate`
 */
export function formatAggregate(errors: readonly string[]): string | undefined {
  const distinct = [...new Set(errors)];
  return distinct.length > 1 ? `[${distinct.join(', ')}]` : distinct[0];
}
