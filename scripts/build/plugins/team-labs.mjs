// Fails the build if a team's lab or incident is broken, so that its readers don't find out first.
import { existsSync } from 'node:fs';
import { teamFolder } from '../../../src/curriculum/team-folder.ts';

/** @returns {import('astro').AstroIntegration} */
export function teamLabs() {
  return { name: 'quorate:team-labs', hooks: { 'astro:build:start': checkLabs } };
}

async function checkLabs() {
  // Loading the simulator takes seconds.
  if (!['labs', 'incidents'].some((part) => existsSync(`${teamFolder}/${part}`))) return;
  const { teamLessons } = await import('../../../labs/lessons/kit/teams/team.ts');
  const { skippedFiles } = await import('../../../labs/lessons/kit/loading/node-files.ts');
  const { allIncidents } = await import('../../../labs/incidents/index.ts');
  allIncidents();
  const { findFault } = await import('../../../labs/lessons/kit/definition/check-lesson.ts');
  const faults = teamLessons.flatMap((lesson) => {
    const fault = findFault(lesson);
    const folder = lesson.words.id.replace('team/', `${teamFolder}/labs/`);
    return fault === '' ? [] : `${folder}: ${fault}`;
  });
  const all = [...skippedFiles, ...faults];
  if (all.length > 0) throw new Error(all.join('\n'));
}
