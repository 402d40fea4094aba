// `npm run new`: creates a working page, lab or incident in the team's folder, ready to be edited.
// The templates are in scripts/generate/new/.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { pathToFileURL } from 'node:url';
import { createLabFile } from '../../command/new.mjs';
import { fromCaller } from '../../labs/host/node/caller-path.ts';
import { isMarkdownPath } from '../../labs/host/node/read-markdown.ts';
import { checkCourseName, createCourseLab } from './new/course.ts';
import { teamFolder } from '../../src/curriculum/team-folder.ts';

const usage = `Usage: npm run new -- [incident] FILE.md
                                      Create a Markdown lab or incident
       npm run new -- chapter NAME    Create a page
       npm run new -- lab NAME        Create a lab and its page
       npm run new -- incident NAME   Create an incident, such as one from a post-mortem

The last three are created in ${teamFolder}/, which course updates never change.
To add a chapter to the course itself, run: npm run new -- --course lab NAME`;

/** What an editor needs to know the types of \`#course/lab\`. */
const forEditors = `{
  "extends": "../tsconfig.json",
  "include": [".", "../.astro/types.d.ts", "../labs/**/*.d.ts", "../labs/host/modules"]
}
`;

/**
 * The files of a new page, lab or incident, each with its text.
 * @param {'chapter' | 'lab' | 'incident'} kind @param {string} name
 * @returns {Map<string, string>} from the path in the team's folder to the text
 */
export function filesOf(kind, name) {
  if (kind === 'incident') return new Map([[`incidents/${name}.ts`, fill('incident.ts', name)]]);
  const page = `pages/${name}.mdx`;
  if (kind === 'chapter') return new Map([[page, fill('chapter.mdx', name)]]);
  return new Map([
    [`labs/${name}/steps.ts`, fill('steps.ts', name)],
    [`labs/${name}/lesson.ts`, fill('lesson.ts', name)],
    [page, fill('chapter-with-lab.mdx', name)],
  ]);
}

function fill(file, name) {
  const words = name.replaceAll('-', ' ');
  const title = words[0].toUpperCase() + words.slice(1);
  const text = readFileSync(new URL(`new/${file}`, import.meta.url), 'utf8');
  return text.replaceAll('%NAME%', name).replaceAll('%TITLE%', title);
}

function main(args) {
  if (isMarkdownPath(args.at(-1) ?? '')) return createLabFile(args, fromCaller('.'));
  const isCourse = args.includes('--course');
  const [kind, name, ...rest] = args.filter((arg) => arg !== '--course');
  if (!(isCourse ? ['lab'] : ['chapter', 'lab', 'incident']).includes(kind)) return complain(usage);
  if (name === undefined || rest.length > 0) return complain(usage);
  if (!/^[a-z\d]+(-[a-z\d]+)*$/.test(name)) {
    return complain(
      `Invalid name '${name}'. It becomes part of a URL, so use lowercase letters, digits and` +
        ' hyphens, such as our-cluster.',
    );
  }
  if (isCourse) {
    const problem = checkCourseName(name);
    return problem ? complain(problem) : createCourseLab(name);
  }
  const files = filesOf(kind, name);
  const [first] = files.keys();
  if (existsSync(`${teamFolder}/${first}`)) {
    return complain(`${teamFolder}/${first} already exists. Choose another name.`);
  }
  files.set('tsconfig.json', forEditors);
  for (const [path, text] of files) write(`${teamFolder}/${path}`, text);
  console.log(`\n${nextSteps(kind, name)}`);
}

function nextSteps(kind, name) {
  if (kind === 'incident') {
    return `To play it in a browser, run \`npm run dev\` and open /incidents/team/${name}/.
To play it in this terminal, run \`npm run lab -- incident/team/${name}\`.
To test its symptom, evidence and fixes, run \`npm run test:lab -- incident/team/${name}\`.`;
  }
  const preview = `To preview the page, run \`npm run dev\` and open /team/${name}/.`;
  if (kind === 'chapter') return preview;
  return `${preview}
To open the lab in this terminal, run \`npm run lab -- team/${name}\`.
To test its solution and its page, run \`npm run test:lab -- team/${name}\`.`;
}

/** Errors: none; a file that is there stays */
function write(path, text) {
  if (existsSync(path)) return;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  console.log(`Created ${path}`);
}

function complain(why) {
  console.error(why);
  process.exitCode = 2;
}

if (import.meta.url === pathToFileURL(process.argv[1] ?? '').href) main(process.argv.slice(2));
