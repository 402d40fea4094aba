import { teamPages } from '../scripts/team/team.mjs';

/** A page's slug: its path within content/, or `team/NAME` for a team's page. */
export function slugOf(entry: string): string {
  return entry
    .replace(/^content\//, '')
    .replace(`${teamPages}/`, 'team/')
    .replace(/(?<=\/)index(?=\.\w+$)|\.\w+$/g, '')
    .replace(/\/$/, '')
    .toLowerCase()
    .replaceAll(' ', '-');
}
