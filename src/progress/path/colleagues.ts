/* Reads the progress files that a team's lead has been sent. Nothing here writes to storage. */
import { readExport } from '../file/progress-file.ts';
import { ProgressError } from '../progress-data.ts';
import { sourceOf, type ProgressSource } from '../progress-source.ts';

export const COLLEAGUES_MAX = 100;

export interface Colleague {
  /** The file's name, if the file has none in it. */
  readonly name: string;
  readonly exported: string | undefined;
  readonly source: ProgressSource;
  /** Two files with the same identity are of the same person. */
  readonly identity: string;
}

export interface Team {
  readonly colleagues: readonly Colleague[];
  /** What was wrong with the latest files. */
  readonly problems: readonly string[];
}

/** A person's newer file replaces their older one. */
export async function addColleagues(
  known: readonly Colleague[],
  files: readonly File[],
): Promise<Team> {
  const team = new Map(known.map((colleague) => [colleague.identity, colleague]));
  const problems: string[] = [];
  for (const file of files) {
    try {
      const colleague = await readColleague(file);
      const earlier = team.get(colleague.identity);
      if (!earlier && team.size >= COLLEAGUES_MAX) {
        problems.push(`The table holds ${COLLEAGUES_MAX} people, so it stops before ${file.name}.`);
        break;
      }
      if ((earlier?.exported ?? '') <= (colleague.exported ?? '')) {
        team.set(colleague.identity, colleague);
      }
    } catch (error) {
      if (!(error instanceof ProgressError)) throw error;
      problems.push(`${file.name}: ${error.message}`);
    }
  }
  return { colleagues: [...team.values()], problems };
}

async function readColleague(file: File): Promise<Colleague> {
  const { exported, name, progress } = await readExport(file);
  // Files without a name are all called by their date, so only their contents tell them apart.
  const identity = JSON.stringify(name ?? [file.name, progress]);
  const shown = name ?? file.name.replace(/\.json$/i, '');
  return { name: shown, exported, source: sourceOf(progress), identity };
}
