// `npm run record` adds whatever is missing to labs/lessons/*/released/: URLs and anchors,
// questions, steps, starting clusters and samples. It never changes or removes an entry.
// `npm run record -- NAME...` also saves a sample of those lessons as this commit plays them.
import { lessons } from '../../labs/lessons/index.ts';
import { playgrounds } from '../../labs/lessons/playground/lesson.ts';
import { recordAddresses } from './addresses.mjs';
import { fileOfLab, readLines, readReleased, writeText } from './released/files.ts';
import { compareWithReleased, formatEditions, formatRevisions } from './released/lab-lines.ts';
import { recordQuestions } from './released/questions.ts';
import { recordSamples } from './released/samples.ts';
import { readPages } from '../build/built-site.mjs';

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
].map((list) => ({ ...list, ...compareWithReleased(readReleased(list.name), list.current) }));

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
  await recordSamples(named);
}

const named = process.argv.slice(2);
const problems = findProblems(named);
if (problems.length === 0) await record(named);
else {
  console.error([...problems, 'Nothing was recorded.'].join('\n'));
  process.exitCode = 1;
}
