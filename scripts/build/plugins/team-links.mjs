// Warns about broken links in a team's pages and incidents. The build continues, because such a
// link may lead to something else on the team's own server.
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { teamFolder } from '../../../src/curriculum/team-folder.ts';

/** @returns {import('astro').AstroIntegration} */
export function teamLinks() {
  const warn = async ({ dir, logger }) => {
    // Loading the incidents loads the simulator.
    if (!existsSync(teamFolder)) return;
    const { allIncidents } = await import('../../../labs/incidents/index.ts');
    const site = fileURLToPath(dir);
    const findings = [...checkTeamLinks(site), ...checkIncidentLinks(site, allIncidents())];
    for (const finding of findings) logger.warn(finding);
  };
  return { name: 'quorate:team-links', hooks: { 'astro:build:done': warn } };
}

/** @param {string} site  the folder of a built site */
export function checkTeamLinks(site) {
  if (!existsSync(`${site}/team`)) return [];
  const env = { ...process.env, QUORATE_DIST: site };
  const { stdout } = spawnSync(process.execPath, ['scripts/check/links.mjs'], {
    env,
    encoding: 'utf8',
  });
  return stdout.split('\n').filter((line) => line.startsWith('/team/'));
}

/**
 * Checks the debriefs' links, which aren't in the built pages because they give the cause away.
 * @param {string} site
 * @param {readonly import('../../../labs/incidents/incident.ts').NamedIncident[]} incidents
 */
export function checkIncidentLinks(site, incidents) {
  return incidents
    .filter(({ id }) => id.startsWith('team/'))
    .flatMap((incident) => {
      const links = [incident, ...incident.causes].flatMap((one) => [one.chapter, one.source]);
      return [...new Set(links.map((link) => link?.url ?? ''))]
        .filter((url) => url.startsWith('/') && !existsSync(join(site, url.replace(/[?#].*/, ''))))
        .map((url) => `/incidents/${incident.id}/: ${url} is a broken link`);
    });
}
