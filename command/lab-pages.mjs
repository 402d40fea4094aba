// @ts-check
// Adds a team's Markdown files to the packed site without a build, by editing its HTML. Each gets a
// copy of /lab/ or /page/, a card, a link in Learn's sidebar, a row on /progress/ and a sitemap
// entry. The markup follows Starlight's sidebar, src/site/route-data.ts and ChapterRow.astro.
import { resolveUrls } from './lab-urls.mjs';
import { escape, openPart, packedChapters } from './own-parts.mjs';
import { replace } from './replace.mjs';
import { addIncidentCards, addTeamCards } from './team-cards.mjs';

/**
 * @typedef {object} LabPage
 * @property {'path' | 'page' | 'lab' | 'incident'} kind
 * @property {'lab' | 'page'} route  the page that it's a copy of
 * @property {string} title
 * @property {string} description
 * @property {string} href  includes the base path
 * @property {string[]} steps  their ids
 * @property {import('../src/document/markdown/published-lab.ts').PublishedLab} published
 */

/** @typedef {{pages: LabPage[], images: Map<string, Buffer>}} TeamLabs */

/** The section that follows the team's: see `ladderOf` in src/curriculum/sidebar.ts. */
const NEXT_SECTION = 'Paths';
const GROUP_END = '</ul></details></li>';

/**
 * @param {import('./lab-folder.mjs').LabFolder} folder
 * @param {import('./lab-urls.mjs').Site} site @param {import('./reader.mjs').Reader} reader
 * @param {import('./lab-folder.mjs').Warn} warn
 * @returns {TeamLabs}
 * @throws with a line for each wrong link in a path
 */
export function publishLabs(folder, site, reader, warn) {
  /** @type {string[]} */
  const mistakes = [];
  /** @type {Map<string, Buffer>} */
  const images = new Map();
  const pages = folder.labs.map((lab) => {
    const { source, words } = lab.document;
    const resolved = resolveUrls(lab, folder, site, reader, warn);
    mistakes.push(...resolved.mistakes);
    for (const [path, bytes] of resolved.images) images.set(path, bytes);
    return {
      kind: kindOf(lab.document, reader),
      route: reader.routeOf(lab.document),
      title: words.title,
      description: words.summary,
      href: `${site.base}${encodeURI(lab.id)}/`,
      steps: words.steps.map(({ id }) => id),
      published: { ...source, id: lab.id, urls: resolved.urls },
    };
  });
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'));
  return { pages, images };
}

/**
 * @param {import('./lab-folder.mjs').FolderLab['document']} document
 * @param {import('./reader.mjs').Reader} reader @returns {LabPage['kind']}
 */
function kindOf(document, { listPathEntries }) {
  if (document.isLab) return document.file.isIncident ? 'incident' : 'lab';
  return listPathEntries(document).length > 0 ? 'path' : 'page';
}

/**
 * @param {Map<string, () => Buffer>} files  with their placeholders still in them
 * @param {TeamLabs} labs @param {string | undefined} site  the origin
 * @returns {Map<string, () => Buffer>}
 */
export function addLabs(files, { pages, images }, site = '') {
  const result = new Map(files);
  /** @param {string} path @param {(text: string) => string} change @param {string} [from] */
  const edit = (path, change, from = path) => {
    const read = result.get(from);
    if (read) result.set(path, () => Buffer.from(change(read().toString())));
  };
  for (const page of pages) {
    const path = `${page.published.id}/index.html`;
    edit(
      path,
      (html) => addLinks(fillLabPage(html, page), pages, page),
      `${page.route}/index.html`,
    );
  }
  for (const path of files.keys()) {
    if (path.endsWith('.html')) edit(path, (html) => addLinks(html, pages));
  }
  edit('progress/index.html', (html) => addProgressRows(html, pages));
  const incidents = pages.filter(({ kind }) => kind === 'incident');
  edit('index.html', (html) => addTeamCards(html, pages));
  edit('learn/index.html', (html) => addTeamCards(html, pages));
  edit('incidents/index.html', (html) => addIncidentCards(html, incidents));
  edit('course.json', (json) =>
    JSON.stringify({ ...JSON.parse(json), markdownIncidents: incidents.map(toIncident) }),
  );
  edit('pages.json', (json) =>
    JSON.stringify({ ...JSON.parse(json), ...Object.fromEntries(pages.map(toSitePage)) }),
  );
  const urls = pages.map(({ href }) => `<url><loc>${site}${href}</loc></url>`).join('');
  edit('sitemap-0.xml', (xml) => replace(xml, /(?=<\/urlset>)/, () => urls));
  edit('search.json', (json) => JSON.stringify([...JSON.parse(json), ...pages.map(toDocument)]));
  for (const [path, bytes] of images) result.set(path, () => bytes);
  return result;
}

/** @param {LabPage} page @returns {import('../src/progress/course.ts').CourseIncident} */
function toIncident({ published, title }) {
  return { id: published.id, title, difficulty: 'medium', causeCount: 1, assumes: [] };
}

/**
 * @param {LabPage} page
 * @returns {[string, import('../src/progress/path/site-pages.ts').SitePage]}
 */
function toSitePage({ kind, published: { id }, steps, title }) {
  const labs = [{ id, guided: steps, unguided: [] }];
  return [
    encodeURI(`/${id}/`),
    { title, ...(steps.length > 0 && { labs }), ...(kind === 'incident' && { isIncident: true }) },
  ];
}

/**
 * Search gets only the title and description, since the rest may be an incident's answer.
 * @param {LabPage} page @returns {import('../src/search/documents.ts').SearchDocument}
 */
function toDocument({ description, published, title }) {
  const url = `/${encodeURI(published.id)}/`;
  return { url, kind: 'Team', title, description, keywords: [], sections: [] };
}

/** @param {string} html @param {LabPage} page @returns {string} */
function fillLabPage(html, { title, description, published }) {
  const path = `${encodeURI(published.id)}/`;
  // Neither `</script>` nor one of the site's placeholders may take effect inside the file's text.
  const json = JSON.stringify(published)
    .replaceAll('<', '\\u003c')
    .replaceAll('_quorate_', '\\u005fquorate_');
  const own = html
    .replace(
      /(?<=(?:rel="canonical" href|"og:url" content)="[^"]*\/)(?:lab|page)\/?(?=")/g,
      () => path,
    )
    // The report link names this page. There is no edit link, since the file isn't the course's.
    .replace(/<!--own links \S*?-->/, () => openPart('links', { title, address: `/${path}` }))
    // The description is the start of the text, which would otherwise appear twice.
    .replace(/<p class="about\b[^>]*>[^<]*<\/p>/, '');
  /** @type {[RegExp, string][]} */
  const fields = [
    [/(?<=<title>)[^<|]*(?= \|)/, escape(title)],
    [/(?<="og:title" content=")[^"]*/, escape(title)],
    [/(?<="(?:og:)?description" content=")[^"]*/g, escape(description || title)],
    [/(?<=<h1\b[^>]*>)[^<]*/, escape(title)],
    [/(?<=<script\b[^>]* id="lab-file"[^>]*>)\s*/, json],
  ];
  return fields.reduce((text, [pattern, value]) => replace(text, pattern, () => value), own);
}

/**
 * Lists the labs in the team's section of the sidebar, after any pages that the package has there.
 * @param {string} html @param {LabPage[]} pages @param {LabPage} [current] @returns {string}
 */
function addLinks(html, pages, current) {
  const start = html.indexOf('<ul class="top-level');
  if (start === -1) return html;
  const label = html.lastIndexOf(`>${NEXT_SECTION}</span>`, html.indexOf('</nav>', start));
  // The other areas' sidebars don't have that section, but a lab's own page must.
  if (label < start && !current) return html;
  if (label < start) throw new Error(`The packed site's sidebar has no ${NEXT_SECTION} section.`);
  const next = html.lastIndexOf('<li', label);
  // Starlight's styles apply only to elements that have its generated class.
  const [, scope = ''] = /^<li( class="[^"]*")/.exec(html.slice(next, label)) ?? [];
  const links = pages.map((page) => formatLink(page, scope, page === current)).join('');
  let before = html.slice(0, next).trimEnd();
  if (before.includes(`>${packedChapters}</span>`, start)) {
    before = before.slice(0, -GROUP_END.length);
  } else {
    const heading = html.slice(next, html.indexOf('</summary>', label));
    before += heading.replace(NEXT_SECTION, packedChapters).replace(/(<details) open\b/, '$1');
    before += `</summary><ul${scope}>`;
  }
  if (current) {
    const at = before.lastIndexOf('<details', before.lastIndexOf(`>${packedChapters}</span>`));
    before = before.slice(0, at) + before.slice(at).replace('<details', '<details open');
  }
  return before + links + GROUP_END + html.slice(next);
}

/** @param {LabPage} page @param {string} scope @param {boolean} isCurrent @returns {string} */
function formatLink({ href, published, steps, title }, scope, isCurrent) {
  const current = isCurrent ? ' aria-current="page"' : '';
  const tick = ` data-chapter-lab="${published.id}" data-steps="${escape(steps.join(' '))}"`;
  const link = `<a href="${href}"${current}${scope}${steps.length > 0 ? tick : ''}>`;
  return `<li${scope}>${link}<span${scope}>${escape(title)}</span></a></li>`;
}

/** @param {string} html @param {LabPage[]} pages @returns {string} */
function addProgressRows(html, pages) {
  const rows = pages.filter(({ steps }) => steps.length > 0).map(formatRow);
  if (rows.length === 0) return html;
  const heading = `<tr><th scope="rowgroup" colspan="5">${packedChapters}</th></tr>`;
  return replace(html, /<table class="q-chapters".*?(?=<\/table>)/s, (table) => {
    if (!table.includes(heading)) return `${table}<tbody>${heading}${rows.join('')}</tbody>`;
    const end = table.indexOf('</tbody>', table.indexOf(heading));
    return table.slice(0, end) + rows.join('') + table.slice(end);
  });
}

/** @param {LabPage} page @returns {string} */
function formatRow({ href, published: { id }, steps, title }) {
  /** @type {import('../src/progress/outline.ts').ChapterOutline} */
  const outline = {
    page: encodeURI(`/${id}/`),
    labs: [{ id, guided: steps, unguided: [] }],
    questions: [],
  };
  const cells = ['lab-0', 'turn', 'first', 'now'].map(
    (field) => `<td><span data-field="${field}">–</span></td>`,
  );
  const link = `<th scope="row"><a href="${href}">${escape(title)}</a></th>`;
  return `<tr data-chapter="${escape(JSON.stringify(outline))}">${link}${cells.join('')}</tr>`;
}
