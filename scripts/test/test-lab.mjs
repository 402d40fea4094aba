// `npm run test:lab -- NAME` tests one lab and its page, or one incident. It needs no build.
// `npm run test:lab -- FILE.md|FOLDER…` tests Markdown labs, like `quorate test`.
import { spawnSync } from 'node:child_process';
import { globSync, statSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { fromCaller } from '../../labs/host/node/caller-path.ts';
import { isMarkdownPath } from '../../labs/host/node/read-markdown.ts';
import { allIncidents } from '../../labs/incidents/index.ts';
import { findFault } from '../../labs/lessons/kit/definition/check-lesson.ts';
import { findLesson, labs } from '../../labs/lessons/index.ts';
import { skippedFiles } from '../../labs/lessons/kit/loading/node-files.ts';

const report = fileURLToPath(new URL('runner/lab-report.mjs', import.meta.url));
const names = [
  ...labs.map(({ words }) => words.id),
  ...allIncidents().map(({ id }) => `incident/${id}`),
];
const [given, ...rest] = process.argv.slice(2);
const name = ['', 'team/', 'incident/team/', 'incident/']
  .map((prefix) => prefix + given)
  .find((id) => names.includes(id));

/** @param {string} path */
const isFolder = (path) => statSync(fromCaller(path), { throwIfNoEntry: false })?.isDirectory();

if (process.argv.slice(2).some((arg) => isMarkdownPath(arg) || (!name && isFolder(arg)))) {
  const args = ['labs/host/node/node.ts', '--test', ...process.argv.slice(2)];
  process.exitCode = spawnSync(process.execPath, args, { stdio: 'inherit' }).status ?? 1;
} else if (skippedFiles.length > 0) {
  // The tests import every file in the team's folder, so one that doesn't load would fail them all.
  console.error(`Fix ${skippedFiles.length === 1 ? 'that file' : 'those files'} first.`);
  process.exitCode = 1;
} else if (given === undefined || rest.length > 0 || name === undefined) {
  const why = given && rest.length === 0 ? `Unknown lab '${given}'.\n` : '';
  console.error(
    `${why}Usage: npm run test:lab -- NAME, or FILE.md...\nAvailable labs: ${names.join(', ')}`,
  );
  process.exitCode = 2;
} else if (name.startsWith('incident/')) {
  console.log(`Testing ${name}. This takes about 10 seconds for each cause and host.\n`);
  const env = { QUORATE_INCIDENT: name.slice('incident/'.length), QUORATE_SUBJECTS: name };
  const files = ['causes', 'causes.full', 'variants.full'];
  run(
    files.map((file) => `tests/incidents/${file}.test.ts`),
    env,
  );
} else if (findFault(findLesson(name)) !== '') {
  console.error(`✗ The lab ${name} is invalid. ${findFault(findLesson(name))}`);
  console.error(
    `Its files are in ${name.startsWith('team/') ? name.replace('/', '/labs/') : `labs/lessons/${name}`}/.`,
  );
  process.exitCode = 1;
} else {
  const ofSteps = findLesson(name).words.steps.length > 0 ? ['any-state.full'] : [];
  const ofTasks = findLesson(name).declared
    ? ['checklists.full', 'tasks/variants.full', 'tasks/cases.full']
    : [];
  const ofAll = ['lessons', 'solutions/even', 'solutions/odd'];
  const files = [...ofAll, ...ofSteps, ...ofTasks, 'chapters.full'].map(
    (file) => `tests/lessons/${file}.test.ts`,
  );
  const own = globSync(`labs/lessons/${name}/**/*.test.ts`);
  const time = own.length > 0 ? 'two minutes' : 'a minute';
  console.log(`Testing ${name} and its page. This can take ${time}.\n`);
  run([...files, ...own], { QUORATE_LAB: name, QUORATE_SUBJECTS: name });
}

/** @param {string[]} files @param {Record<string, string>} variables */
function run(files, variables) {
  // A file that loops over the labs may have no test for this one.
  const options = [`--reporter=${report}`, '--passWithNoTests'];
  const args = ['node_modules/vitest/vitest.mjs', 'run', ...options, ...files];
  const env = { ...process.env, ...variables };
  process.exitCode = spawnSync(process.execPath, args, { env, stdio: 'inherit' }).status ?? 1;
}
