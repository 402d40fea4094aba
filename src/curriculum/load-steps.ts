import type { findChoice } from '../../labs/lessons/playground/steps.ts';
import type {
  LessonText,
  Repeat,
  TeamLessonText,
} from '../../labs/lessons/kit/definition/steps.ts';

interface StepsFile {
  readonly words: LessonText;
  /** Only the build has this. A browser gets just the text. */
  readonly lab?: { readonly declared?: readonly { id: string; repeats?: Repeat }[] };
  /** For a lab that offers several topologies. */
  readonly findChoice?: typeof findChoice;
  /** For a lab that has other versions, each with its own steps. */
  readonly designs?: readonly LessonText[];
}

const files = import.meta.glob<StepsFile>('../../labs/lessons/*/steps.ts');
const teamFiles = import.meta.glob<TeamLessonText>('#team/labs/*/steps.ts', {
  import: 'words',
});

/** Downloads the text of one lab, such as `quorum`, `playground/etcd-5` or `team/ours`. */
export async function loadLessonText(lab: string): Promise<LessonText> {
  const [lesson = '', chosen] = lab.split('/');
  if (lesson === 'team') return { ...(await loadTeam(chosen)), id: lab };
  const load = files[`../../labs/lessons/${lesson}/steps.ts`];
  if (load === undefined) throw new Error(`There is no lesson “${lesson}” in labs/lessons`);
  const { designs, words, findChoice: find } = await load();
  const choice = find?.(chosen ?? '');
  if (choice === undefined) return designs?.find(({ id }) => id === lab) ?? words;
  const { profile, takesManifests, title } = choice;
  return { ...words, id: lab, title, profile, ...(takesManifests && { takesManifests }) };
}

/** For the build: the steps of a lab that repeat one from Essentials, by id. */
export async function loadRepeats(lab: string): Promise<Map<string, Repeat>> {
  const file = await files[`../../labs/lessons/${lab}/steps.ts`]?.();
  const steps = file?.lab?.declared ?? [];
  return new Map(steps.flatMap(({ id, repeats }) => (repeats ? [[id, repeats]] : [])));
}

async function loadTeam(name = ''): Promise<TeamLessonText> {
  const path = Object.keys(teamFiles).find((file) => file.endsWith(`/labs/${name}/steps.ts`));
  const load = teamFiles[path ?? ''];
  if (load === undefined) throw new Error(`There is no file team/labs/${name}/steps.ts`);
  return load();
}
