// `npm run record` adds whatever is missing to labs/lessons/*/released/: URLs and anchors,
// questions, steps, starting clusters and a saved lab. It never changes or removes an entry.
// `npm run record -- NAME...` also saves a sample of those lessons as this commit plays them.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { lessons } from '../labs/lessons/index.ts';
import type { Lesson } from '../labs/lessons/lesson.ts';
import { playgrounds } from '../labs/lessons/playground/lesson.ts';
import { makeSample } from '../tests/host/records/make-samples.ts';
import { recordAddresses } from './addresses.mjs';
import { fileOfLab, readLines, readReleased, root, writeText } from './released/files.ts';
import { compareLines, formatEditions, formatRevisions } from './released/lab-lines.ts';
import { recordQuestions } from './released/questions.ts';
import { readPages } from './site/built-site.mjs';

const lists = [
  {
    name: 'steps.txt',
    current: lessons.flatMap(formatEditions),
    advice: 'Keep its steps, and give a new step the next `edition`.',
  },
  {
    name: 'revisions.txt',
    current: [...lessons, ...playgrounds].flatMap(formatRevisions),
    advice: 'Put the released seed and topology in `earlierRevisions`.',
  },
].map((list) => ({ ...list, ...compareLines(readReleased(list.name), list.current) }));

function findProblems(named: readonly string[]): string[] {
  const unknown = named.filter((id) => !lessons.some(({ words }) => words.id === id));
  const changed = lists.flatMap(({ name, broken, advice }) =>
    broken.map((line) => `${fileOfLine(line, name)}: '${line}' no longer holds. ${advice}`),
  );
  return [...unknown.map((id) => `There is no lesson '${id}' in labs/lessons/.`), ...changed];
}

function fileOfLine(line: string, name: string): string {
  return fileOfLab(line.split(' ')[0]!, name);
}

async function recordSample(lesson: Lesson): Promise<void> {
  const commit = execFileSync('git', ['rev-parse', '--short', 'HEAD'], { encoding: 'utf8' }).trim();
  const file = fileOfLab(lesson.words.id, `samples/${commit}.json`);
  if (existsSync(root + file)) return;
  writeText(file, `${JSON.stringify(await makeSample(lesson, commit), null, 2)}\n`);
  console.log(`Saved ${file}.`);
}

async function record(named: readonly string[]): Promise<void> {
  const pages = readPages();
  console.log(`URLs and anchors added: ${recordAddresses(pages)}`);
  console.log(`Questions added: ${await recordQuestions(pages)}`);
  for (const { name, added } of lists) {
    for (const line of added) {
      const file = fileOfLine(line, name);
      writeText(file, `${[...readLines(file), line].join('\n')}\n`);
    }
    console.log(`Lines added to ${name}: ${added.length}`);
  }
  for (const lesson of lessons) {
    const { id } = lesson.words;
    const hasSample = existsSync(root + fileOfLab(id, 'samples'));
    if (!hasSample || named.includes(id)) await recordSample(lesson);
  }
}

const named = process.argv.slice(2);
const problems = findProblems(named);
if (problems.length === 0) await record(named);
else {
  console.error([...problems, 'Nothing was recorded.'].join('\n'));
  process.exitCode = 1;
}
