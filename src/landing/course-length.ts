import { plural } from '../ui/plural.ts';

/** Rounds a total for a headline: "45 minutes", "1 hour", "14 hours". */
export function formatLength(minutes: number): string {
  if (minutes < 60) return `${minutes} minutes`;
  return plural(Math.round(minutes / 60), 'hour');
}
