// Where the chapters and labs of whoever hosts the course lie: in `team/`, which no update of the
// course touches. The tests name another folder, QUORATE_TEAM, to have such a team.
import { resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const root = fileURLToPath(new URL('../..', import.meta.url));

/** From the project's root, without a slash at its end. */
export const teamFolder = process.env.QUORATE_TEAM || 'team';

/** The folder of its pages, each called after its place there: `/team/NAME/`. */
export const teamPages = `${teamFolder}/pages`;

/** For whatever bundles the labs: see labs/lessons/kit/teams/team.ts. */
export const teamAlias = { '#team': resolve(root, teamFolder) };
