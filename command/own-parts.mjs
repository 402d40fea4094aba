// What the settings put into a page. The build asks for it while it draws a page, and leaves marks
// instead when it makes the package, which `quorate` fills in for whoever serves or exports it.
import { formatColours, textColours } from './colours.mjs';

/** Placeholders for the `name` and `chapters` settings in the packed pages. */
export const packedName = '_quorate_name_';
export const packedChapters = '_quorate_chapters_';

export const defaultChapters = 'From your team';

/**
 * @typedef {object} Place  Where the site stands
 * @property {string} base  with a slash at both ends
 * @property {string | undefined} [site]  the origin, where it is known
 */

/** @typedef {{title: string, address: string, file?: string}} Page  its address is without base */
/** @typedef {'head' | 'mark' | 'footer' | 'links'} Part */

/** Each part as HTML; undefined leaves what the course has there. */
const parts = {
  head({ colours, firstHost, webContainer, webContainerKey }, { base }) {
    const labs = JSON.stringify({ firstHost, webContainer, webContainerKey });
    return [
      colours && `<link rel="stylesheet" href="${base}colours.css">`,
      labs !== '{}' && `<meta name="quorate-labs" content="${escape(labs)}">`,
    ]
      .filter(Boolean)
      .join('');
  },
  mark({ mark }, { base }) {
    if (mark === undefined) return undefined;
    if (!takesTextColour(mark)) return `<img class="own-mark" src="${base}favicon.svg" alt="">`;
    const show = (theme) =>
      `<img class="own-mark on-${theme}" src="${base}mark-${theme}.svg" alt="">`;
    return show('light') + show('dark');
  },
  footer({ footer }) {
    return footer && `<p class="own-words">${formatWords(footer)}</p>`;
  },
  links({ reports, edits }, place, page) {
    const report = reports && formatReportAddress(reports, place, page);
    return [
      report && `<a href="${escape(report)}">Report an error on this page</a>`,
      edits && page.file && `<a href="${escape(edits + page.file)}">Edit this page</a>`,
    ]
      .filter(Boolean)
      .join(' ');
  },
};

/**
 * @param {Part} part
 * @param {import('./settings.mjs').Settings} settings @param {Place} place @param {Page} page
 * @returns {string | undefined}
 */
export function formatPart(part, settings, place, page) {
  return parts[part](settings, place, page);
}

/** The mark before a part of a packed page; what the course has there follows it. */
export function openPart(part, page) {
  return `<!--own ${part} ${encodeURIComponent(JSON.stringify(page))}-->`;
}
export const closePart = '<!--/own-->';

/**
 * A packed page with its name and its parts.
 * @param {string} html
 * @param {import('./settings.mjs').Settings} settings @param {Place} place
 */
export function fillParts(html, settings, place) {
  return html
    .replace(/<!--own (\w+) (\S*?)-->(.*?)<!--\/own-->/gs, (_, part, page, usual) => {
      return formatPart(part, settings, place, JSON.parse(decodeURIComponent(page))) ?? usual;
    })
    .replaceAll(packedName, () => escape(settings.name ?? 'Quorate'))
    .replaceAll(packedChapters, () => escape(settings.chapters ?? defaultChapters));
}

/**
 * Fills in the placeholders of a plain text file.
 * @param {string} text @param {import('./settings.mjs').Settings} settings
 */
export function fillName(text, { name = 'Quorate', chapters = defaultChapters }) {
  return text.replaceAll(packedName, () => name).replaceAll(packedChapters, () => chapters);
}

/**
 * The files that settings add to a site, or put in the place of the course's.
 * @param {import('./settings.mjs').Settings} settings
 * @returns {Map<string, string>} from path to text
 */
export function ownFiles({ mark, colours }) {
  const files = new Map();
  if (mark !== undefined && takesTextColour(mark)) {
    const { light, dark } = textColours;
    const inTheDark = `@media (prefers-color-scheme: dark) { :root { color: ${dark} } }`;
    // A browser's tab follows the system, and the header the theme that the reader chose.
    files.set('favicon.svg', colourMark(mark, light, `<style>${inTheDark}</style>`));
    files.set('mark-light.svg', colourMark(mark, light));
    files.set('mark-dark.svg', colourMark(mark, dark));
  } else if (mark !== undefined) {
    files.set('favicon.svg', mark);
  }
  if (colours !== undefined) files.set('colours.css', formatColours(colours));
  return files;
}

const rootTag = /<svg(?=[\s>])((?:"[^"]*"|'[^']*'|[^"'>])*)>/;

/** Whether a mark leaves its colour to the text beside it. As a picture it would be black. */
function takesTextColour(mark) {
  return /currentcolor/i.test(mark) && !/\scolor\s*=/.test(rootTag.exec(mark)?.[1] ?? '');
}

/** `first` comes first in the picture. */
function colourMark(mark, colour, first = '') {
  return mark.replace(rootTag, (_, attributes) => `<svg color="${colour}"${attributes}>${first}`);
}

/** Where a report about a page is written, with its first words. */
function formatReportAddress({ github, gitlab, mail }, { base, site = '' }, page) {
  const title = `Error on “${page.title}”`;
  const body = `Page: ${site}${base}${page.address.slice(1)}\n\n`;
  if (mail) return `mailto:${mail}?${query({ subject: title, body })}`;
  if (gitlab) {
    const fields = { 'issue[title]': title, 'issue[description]': body };
    return `${gitlab.replace(/(\.git)?\/?$/, '')}/-/issues/new?${query(fields)}`;
  }
  return `${github.replace(/(\.git)?\/?$/, '')}/issues/new?${query({ title, body })}`;
}

/** Mail programs take a plus for a plus, so a space is %20 everywhere. */
function query(fields) {
  return Object.entries(fields)
    .map((pair) => pair.map(encodeURIComponent).join('='))
    .join('&');
}

/** Words with links: `Ask [the team](https://chat.example/k8s)`. */
function formatWords(text) {
  return escape(text).replace(
    /\[([^\]]+)\]\(((?:https?:\/\/|mailto:)[^\s)]+)\)/g,
    '<a href="$2">$1</a>',
  );
}

/** @param {string} text @returns {string} */
export function escape(text) {
  const named = { '&': '&amp;', '<': '&lt;', '>': '&gt;', '"': '&quot;' };
  return text.replace(/[&<>"]/g, (sign) => named[sign]);
}
