// @ts-check
// Finds and reads the Markdown labs in the folder that `--labs` names.
import { existsSync, readdirSync, realpathSync, statSync } from 'node:fs';
import { isAbsolute, join, posix, relative, sep } from 'node:path';

/** A progress file refuses ids of over 200 characters. */
const NAME_LENGTH_MAX = 190;

const MDX_REFUSAL =
  'This is MDX, whose imports and components need a build, and --labs publishes without one. Use plain Markdown, in which a list of links is a path, or put the page in team/pages/ of a clone.';

/**
 * @typedef {object} FolderLab
 * @property {string} path  relative to the folder, with `/` between its parts
 * @property {string} id  `labs/NAME`: the page's path, and the name that progress is saved under
 * @property {import('../labs/host/protocol/lab-file.ts').LabDocument} document
 */

/** @typedef {{folder: string, labs: FolderLab[]}} LabFolder */
/** @typedef {(message: string) => void} Warn */

/**
 * @param {string} folder @param {import('./reader.mjs').Reader} reader @param {Warn} warn
 * @returns {LabFolder} the labs in the order of their paths
 * @throws with a line for each file that can't be published
 */
export function readLabFolder(folder, reader, warn) {
  const { isMarkdownPath, readLab } = reader;
  if (!existsSync(folder)) throw new Error(`--labs ${folder}: There is no such directory.`);
  if (!statSync(folder).isDirectory()) {
    throw new Error(`--labs ${folder}: This is a file. Name the directory that holds your labs.`);
  }
  /** @type {Map<string, FolderLab>} */
  const labs = new Map();
  /** @param {string} path @returns {string | undefined} why it can't be published */
  const add = (path) => {
    const file = join(folder, path);
    const name = nameLab(path);
    if (name === undefined) {
      const rule = `Each name needs a letter or digit, and the path can have ${NAME_LENGTH_MAX}`;
      return `${file}: This path can't become a URL. ${rule} characters. Rename the file.`;
    }
    const id = `labs/${name}`;
    const other = labs.get(id)?.path;
    if (other) return `${file}: ${join(folder, other)} is also at /${id}/. Rename one of them.`;
    const document = readLab(file);
    if (typeof document === 'string') return document;
    const mdxLine = findMdxLine(path, document);
    if (mdxLine > 0) return `${file}:${mdxLine}: ${MDX_REFUSAL}`;
    for (const { line, message } of document.file.warnings) {
      warn(`${file}:${line}: warning: ${message}`);
    }
    labs.set(id, { path, id, document });
    return undefined;
  };
  const paths = listLabFiles(folder, '', isMarkdownPath, warn);
  warnAboutReadme(folder, reader, warn);
  const mistakes = paths.flatMap((path) => add(path) ?? []);
  if (mistakes.length > 0) throw new Error(mistakes.join('\n'));
  if (labs.size > 0) return { folder, labs: [...labs.values()] };
  throw new Error(
    `--labs ${folder}: There are no Markdown labs here (the directory's own README isn't one).` +
      ` Write one with \`quorate new ${join(folder, 'lab.md')}\`.`,
  );
}

/**
 * @param {string} folder @param {string} below  empty, or ends in `/`
 * @param {(name: string) => boolean} isMarkdownPath @param {Warn} warn
 * @returns {string[]}
 */
function listLabFiles(folder, below, isMarkdownPath, warn) {
  const entries = readdirSync(join(folder, below), { withFileTypes: true })
    .filter(({ name }) => !name.startsWith('.') && name !== 'node_modules')
    .sort((one, other) => one.name.localeCompare(other.name, 'en', { numeric: true }));
  return entries.flatMap((entry) => {
    const path = below + entry.name;
    const file = join(folder, path);
    if (entry.isDirectory()) return listLabFiles(folder, `${path}/`, isMarkdownPath, warn);
    if (!isMarkdownPath(path)) {
      if (existsSync(file) && statSync(file).isDirectory()) {
        warn(`${file}: warning: Skipped, because links to directories aren't followed.`);
      }
      return [];
    }
    if (/^readme\.\w+$/i.test(path)) return [];
    if (findInside(folder, path) !== undefined) return [path];
    warn(`${file}: warning: Skipped, because it doesn't lead to a file in ${folder}.`);
    return [];
  });
}

/** @param {string} folder @param {import('./reader.mjs').Reader} reader @param {Warn} warn */
function warnAboutReadme(folder, { listPathEntries, readLab, toSitePath }, warn) {
  const file = join(folder, 'README.md');
  const readme = readLab(file);
  if (typeof readme === 'string') return;
  if (listPathEntries(readme).some(({ link }) => toSitePath(link.url))) {
    warn(
      `${file}: warning: Skipped, because it's the folder's README. To publish this path, rename it.`,
    );
  }
}

/**
 * Finds an import, an export or a component outside the file's code blocks. An adapted runbook's
 * tabs are understood, and a file that's only named `.mdx` is fine.
 * @param {string} path @param {FolderLab['document']} document @returns {number} 0 if there is none
 */
export function findMdxLine(path, { file }) {
  if (file.isAdapted) return 0;
  const prose = file.visibleText.replaceAll(/^\s*(```|~~~)[^]*?^\s*\1/gm, (block) =>
    block.replaceAll(/./g, ''),
  );
  const isImport = /^import .* from ['"]/;
  const isMdx = /^(?:import .* from ['"]|export (?:const|default) |\s*<[A-Z][a-z]\w*(?:\s|\/>))/;
  const pattern = /\.mdx$/i.test(path) ? isMdx : isImport;
  return prose.split('\n').findIndex((line) => pattern.test(line)) + 1;
}

/**
 * `DB/Restore etcd.md` and `db/restore-etcd/README.md` both become `db/restore-etcd`.
 * @param {string} path @returns {string | undefined}
 */
function nameLab(path) {
  const stem = path.slice(0, -posix.extname(path).length).replace(/\/(?:readme|index)$/i, '');
  // macOS may store an accent as a separate character.
  const parts = stem.normalize().toLowerCase().split('/');
  const names = parts.map((part) => part.match(/[\p{L}\p{N}][\p{L}\p{M}\p{N}]*/gu)?.join('-'));
  const name = names.join('/');
  return names.includes(undefined) || name.length > NAME_LENGTH_MAX ? undefined : name;
}

/**
 * @param {string} folder @param {string} path  relative to it
 * @returns {string | undefined} the real path, if it's a regular file inside the folder
 */
export function findInside(folder, path) {
  if (!existsSync(join(folder, path))) return undefined;
  const real = realpathSync(join(folder, path));
  const inside = relative(realpathSync(folder), real);
  const isOutside = inside.split(sep)[0] === '..' || isAbsolute(inside);
  return !isOutside && statSync(real).isFile() ? real : undefined;
}
