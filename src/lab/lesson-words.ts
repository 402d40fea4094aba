import type { Choice } from '../../labs/lessons/playground/words.ts';
import { withProfile, type LessonWords, type TeamWords } from '../../labs/lessons/words.ts';

interface WordsFile {
  readonly words: LessonWords;
  /** The topologies, for a lab that offers several. */
  readonly choices?: readonly Choice[];
}

const files = import.meta.glob<WordsFile>('../../labs/lessons/*/words.ts');
const ownFiles = import.meta.glob<TeamWords>('#team/labs/*/words.ts', { import: 'words' });

/** Downloads the text of one lab, such as `quorum`, `playground/etcd-5` or `team/ours`. */
export async function loadWords(lab: string): Promise<LessonWords> {
  const [lesson = '', chosen] = lab.split('/');
  if (lesson === 'team')
    return withProfile<LessonWords>({ ...(await loadOwn(`labs/${chosen}/words.ts`)), id: lab });
  const load = files[`../../labs/lessons/${lesson}/words.ts`];
  if (load === undefined) throw new Error(`There is no lesson “${lesson}” in labs/lessons`);
  const { words, choices } = await load();
  const choice = choices?.find(({ id }) => id === chosen);
  if (choice === undefined) return words;
  const { profile, takesManifests, title } = choice;
  return { ...words, id: lab, title, profile, ...(takesManifests && { takesManifests }) };
}

async function loadOwn(file: string): Promise<TeamWords> {
  const [, load] = Object.entries(ownFiles).find(([path]) => path.endsWith(`/${file}`)) ?? [];
  if (load === undefined) throw new Error(`There is no file team/${file}`);
  return load();
}
