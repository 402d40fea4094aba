/**
 * Loads a team's own labs from `team/labs/NAME/`. They have the same structure as the built-in
 * lessons, import only `#course/lab`, and get the id `team/NAME`.
 *
 * Bundles include them at build time, through the `#team` alias. When Node runs the source
 * directly, as in `npm run lab`, they're read from disk.
 */
import { LATEST_GENERATION } from '../../../topology/generations.ts';
import type { TopologySpec } from '../../../topology/spec.ts';
import type { Lesson } from '../definition/lesson.ts';
import { importEach, listFolder, teamPath } from '../loading/node-files.ts';
import type { TeamLessonText } from '../definition/steps.ts';
import { findRenamedField } from '../loading/renamed-fields.ts';

/** A lesson whose id comes from its folder name. */
export interface TeamLesson extends Omit<Lesson, 'starts' | 'words'> {
  readonly words: TeamLessonText;
  /**
   * Fixes the cluster's versions, add-ons and behavior: see labs/cluster/kernel/generations.ts.
   * Saved labs keep the one that they had. Default: the latest
   */
  readonly clusterGeneration?: number;
  /** Optional if every step starts from a healthy cluster. */
  readonly starts?: Lesson['starts'];
}

/** By file path. The value is undefined if the file doesn't export `lesson`. */
type Found = Readonly<Record<string, TeamLesson | undefined>>;

const found: Found = import.meta.env
  ? import.meta.glob<TeamLesson>('#team/labs/*/lesson.ts', { eager: true, import: 'lesson' })
  : readFolder();

export const teamLessons: readonly Lesson[] = Object.entries(found).flatMap(([file, lesson]) =>
  lesson?.words ? toLesson(`team/${file.split('/').at(-2)}`, lesson) : [],
);

export function toLesson(id: string, lesson: TeamLesson): Lesson {
  const { clusterGeneration: generation = LATEST_GENERATION } = lesson;
  // Don't fail on a missing topology here. check-lesson.ts reports it to the lab's author.
  const read = (topology: TopologySpec) => topology && { ...topology, generation };
  return {
    starts: {},
    ...lesson,
    words: { ...lesson.words, id },
    topology: read(lesson.topology),
    earlierRevisions: (lesson.earlierRevisions ?? []).map(({ seed, topology }) => ({
      seed,
      topology: read(topology),
    })),
  };
}

function readFolder(): Found {
  const files = listFolder(teamPath('labs')).map((folder) => `${folder}/lesson.ts`);
  return importEach<TeamLesson>(files, 'lesson', (lesson, file) =>
    lesson.words ? findRenamedField(file) : 'its `lesson` has no `words`',
  );
}
