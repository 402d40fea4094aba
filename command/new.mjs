// @ts-check
// `quorate new`: writes a working Markdown lab, incident or path from command/templates/.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const kinds = ['lab', 'incident', 'path'];
const usage = `Usage: quorate new [FILE.md]            Write a lab (default: lab.md)
       quorate new incident [FILE.md]   Write an incident (default: incident.md)
       quorate new path [FILE.md]       Write a path for a new colleague (default: path.md)`;

/**
 * Never overwrites a file.
 * @param {readonly string[]} args @param {string} [directory]  where relative paths start
 * @returns {void}
 */
export function createLabFile(args, directory = '.') {
  if (args.includes('--help') || args.includes('-h')) return console.log(usage);
  const [first = ''] = args;
  const [kind = first, name = kind, ...rest] = kinds.includes(first) ? args : ['lab', ...args];
  if (!name || name.startsWith('-') || rest.length > 0) return fail(usage, 2);
  const file = /\.(?:mdx?|markdown)$/i.test(name) ? name : `${name}.md`;
  const path = resolve(directory, file);
  try {
    mkdirSync(dirname(path), { recursive: true });
    const template = readFileSync(new URL(`templates/${kind}.md`, import.meta.url));
    writeFileSync(path, template, { flag: 'wx' });
  } catch (error) {
    const { code, message, syscall } = /** @type {NodeJS.ErrnoException} */ (error);
    const exists = code === 'EEXIST' && syscall === 'open';
    return fail(exists ? `${file} already exists. Choose another name.` : message, 1);
  }
  console.log(`Created ${file}. Edit it, then:\n\n${formatNextSteps(file, kind)}`);
}

/** @param {string} file @param {string} kind @returns {string} */
function formatNextSteps(file, kind) {
  const [quoted, folder] = [file, dirname(file)].map((path) =>
    /^[\w./-]+$/.test(path) ? path : `"${path}"`,
  );
  /** @type {[command: string, purpose: string][]} */
  const sharing = [
    [`quorate link ${quoted}`, 'print a link to it, which opens while you serve the course'],
    [`quorate serve --labs ${folder}`, 'serve the course, with a page for each lab there'],
  ];
  /** @type {[command: string, purpose: string][]} */
  const trying =
    process.env['npm_lifecycle_event'] === 'new'
      ? [
          [`npm run test:lab -- ${quoted}`, 'test it'],
          [`npm run lab -- ${quoted}`, 'try it in this terminal'],
        ]
      : [
          [`quorate test ${quoted}`, 'test it'],
          [`quorate lab ${quoted}`, 'try it in this terminal'],
          ...sharing,
        ];
  const steps = kind === 'path' ? sharing : trying;
  const width = Math.max(...steps.map(([command]) => command.length));
  return steps.map(([command, purpose]) => `  ${command.padEnd(width)}  # ${purpose}`).join('\n');
}

/** @param {string} message @param {number} exitCode @returns {void} */
function fail(message, exitCode) {
  console.error(message);
  process.exitCode = exitCode;
}
