// @ts-check
// `quorate new`: writes a working Markdown lab or incident from command/templates/.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';

const kinds = ['lab', 'incident'];
const usage = `Usage: quorate new [FILE.md]            Write a lab (default: lab.md)
       quorate new incident [FILE.md]   Write an incident (default: incident.md)`;

/** Never overwrites a file. @param {readonly string[]} args @returns {void} */
export function createLabFile(args) {
  if (args.includes('--help') || args.includes('-h')) return console.log(usage);
  const [first = ''] = args;
  const [kind, name = kind, ...rest] = kinds.includes(first) ? args : ['lab', ...args];
  if (!name || name.startsWith('-') || rest.length > 0) return fail(usage, 2);
  const file = /\.md$/i.test(name) ? name : `${name}.md`;
  // npm runs scripts in the project's root, and says where it was called from.
  const path = resolve(process.env['INIT_CWD'] ?? '.', file);
  try {
    mkdirSync(dirname(path), { recursive: true });
    const template = readFileSync(new URL(`templates/${kind}.md`, import.meta.url));
    writeFileSync(path, template, { flag: 'wx' });
  } catch (error) {
    const { code, message, syscall } = /** @type {NodeJS.ErrnoException} */ (error);
    const exists = code === 'EEXIST' && syscall === 'open';
    return fail(exists ? `${file} already exists. Choose another name.` : message, 1);
  }
  const quoted = /^[\w./-]+$/.test(file) ? file : `"${file}"`;
  const isScript = process.env['npm_lifecycle_event'] === 'new';
  console.log(`Created ${file}. Edit it, then:

  ${isScript ? 'npm run test:lab --' : 'quorate test'} ${quoted}    # test it
  ${isScript ? 'npm run lab --     ' : 'quorate lab '} ${quoted}    # try it in this terminal`);
}

/** @param {string} message @param {number} exitCode @returns {void} */
function fail(message, exitCode) {
  console.error(message);
  process.exitCode = exitCode;
}
