/* Finds every incident. A bundle has them built in; Node reads the folders when first asked. */
import { importEach, listFolder, teamPath } from '../lessons/kit/loading/node-files.ts';
import type { Incident, NamedIncident } from './incident.ts';
import { findNameProblem, findProblem } from './validate.ts';

type Files = Readonly<Record<string, Incident>>;

let found: readonly NamedIncident[] | undefined;

export function allIncidents(): readonly NamedIncident[] {
  found ??= [...name('', ownFiles()), ...name('team/', teamFiles())];
  return found;
}

export function findIncident(id: string): NamedIncident | undefined {
  return allIncidents().find((incident) => incident.id === id);
}

function name(prefix: string, files: Files): NamedIncident[] {
  return Object.entries(files).map(([file, incident]) => ({
    ...incident,
    id: prefix + nameOf(file),
  }));
}

function nameOf(file: string): string {
  return file.replace(/^.*[/\\]|\.ts$/g, '');
}

function ownFiles(): Files {
  return import.meta.env
    ? import.meta.glob<Incident>('./catalogue/*.ts', { eager: true, import: 'incident' })
    : readFolder(`${import.meta.dirname}/catalogue`);
}

function teamFiles(): Files {
  return import.meta.env
    ? import.meta.glob<Incident>('#team/incidents/[^._]*.ts', { eager: true, import: 'incident' })
    : readFolder(teamPath('incidents'));
}

/**
 * Loads a folder's incidents. Like the bundler's globs, it skips names that start with `.` or `_`.
 */
function readFolder(folder: string): Files {
  const files = listFolder(folder).filter(
    (file) => file.endsWith('.ts') && /^[^._]/.test(nameOf(file)),
  );
  return importEach<Incident>(
    files,
    'incident',
    (incident, file) => findNameProblem(nameOf(file)) ?? findProblem(incident),
  );
}
