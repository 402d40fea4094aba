// @ts-check
// The cards that lead to a team's own pages: at the top of the front page and /learn/, and in the
// list of incidents. The markup follows TeamPages.astro and IncidentList.astro.
import { escape } from './own-parts.mjs';
import { replace } from './replace.mjs';

/** @typedef {import('./lab-pages.mjs').LabPage} LabPage */
/** @typedef {{href: string, title: string, note: string}} TeamCard */

/** A newcomer starts with a path, so those come first. */
const KINDS = { path: 'Path', page: 'Page', lab: 'Lab', incident: 'Incident' };

/** @param {TeamCard} card @returns {string} */
export function formatTeamCard({ href, note, title }) {
  const link = `<a class="q-card-title" href="${escape(href)}">${escape(title)}</a>`;
  return `<li class="q-card">${link}${note && `<small>${escape(note)}</small>`}</li>`;
}

/** @param {string} html @param {LabPage[]} pages @returns {string} */
export function addTeamCards(html, pages) {
  const cards = Object.entries(KINDS).flatMap(([kind, note]) =>
    pages.filter((page) => page.kind === kind).map((page) => formatTeamCard({ ...page, note })),
  );
  return replace(html, /<nav\b[^>]* data-team-pages\b.*?(?=<\/ul>)/s, (start) => {
    return start.replace(/^(<nav\b[^>]*?) hidden\b/, '$1') + cards.join('');
  });
}

/** @param {string} html @param {LabPage[]} incidents @returns {string} */
export function addIncidentCards(html, incidents) {
  if (incidents.length === 0) return html;
  const cards = incidents.map(formatIncidentCard).join('');
  const counted = replace(html, /\d+ incidents, \d+ causes/, (total) =>
    total.replaceAll(/\d+/g, (count) => String(Number(count) + incidents.length)),
  );
  const heading = '<h2 id="team">Your team’s incidents</h2>';
  if (counted.includes('<h2 id="team"')) {
    return replace(counted, /<h2 id="team".*?(?=<\/ul>)/s, (start) => start + cards);
  }
  const section = `<section>${heading}<ul class="q-cards">${cards}</ul></section>`;
  return replace(counted, /data-incident-list.*?<\/form>/s, (start) => start + section);
}

/** @param {LabPage} page @returns {string} */
function formatIncidentCard({ description, href, published, title }) {
  return [
    `<li class="q-card" data-id="${published.id}" data-causes="1" data-tags="" data-markdown-incident>`,
    `<a class="q-card-title" href="${href}">${escape(title)}</a><p>${escape(description)}</p>`,
    '<span class="causes"><span class="marks" aria-hidden="true"><i></i></span>',
    '<span data-count>1 cause</span></span><p class="q-debrief-links" hidden></p></li>',
  ].join('');
}
