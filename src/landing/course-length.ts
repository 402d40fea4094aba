/** Rounds a total for a headline: "45 minutes", "1 hour", "14 hours". */
export function formatLength(minutes: number): string {
  if (minutes < 60) return `${minutes} minutes`;
  const hours = Math.round(minutes / 60);
  return `${hours} ${hours === 1 ? 'hour' : 'hours'}`;
}
