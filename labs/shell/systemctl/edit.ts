/**
 * `systemctl edit`: opens a unit's override.conf in an editor, and then reloads systemd. With
 * `--full`, it opens a copy of the whole unit file instead. Unlike real systemctl, it opens
 * multiple units one at a time.
 *
 * Source: systemd 252, src/systemctl/systemctl-edit.c
 */
import { wait, type Environment, type Task } from '../../cluster/kernel/index.ts';
import { spawnChild } from '../procps/spawn-child.ts';
import type { Request } from './request.ts';

const FOLDER = '/etc/systemd/system';
const START =
  '### Anything between here and the comment below will become the new contents of the file';
const END = '### Lines below this comment will be discarded';
const NO_EDITOR =
  'Cannot edit units, no editor available. Please set either $SYSTEMD_EDITOR, $EDITOR or $VISUAL.';

export function* edit(request: Request): Task<number> {
  const error = yield* editUnits(request);
  if (error !== undefined) yield* request.warn(`${error}\n`);
  return error === undefined ? 0 : 1;
}

/** Returns an error message on failure. */
function* editUnits(request: Request): Task<string | undefined> {
  const { process, systemd, units } = request;
  const [, output, errors] = process.streams;
  if (!output?.terminal || !errors?.terminal) return 'Cannot edit units if not on a tty.';
  const missing = units.find((unit) => systemd.store.read(unit) === undefined);
  if (missing !== undefined && !request.has('force')) {
    const advice = `Run 'systemctl edit --force --full ${missing}' to create a new unit.`;
    return `No files found for ${missing}.\n${advice}`;
  }
  for (const unit of units) {
    const error = yield* editUnit(request, unit);
    if (error !== undefined) return error;
  }
  systemd.reload();
  return undefined;
}

function* editUnit(request: Request, unit: string): Task<string | undefined> {
  const { machine, process, systemd } = request;
  const { files } = machine;
  const isFull = request.has('full');
  const [folder, name] = isFull ? [FOLDER, unit] : [`${FOLDER}/${unit}.d`, 'override.conf'];
  const path = `${folder}/${name}`;
  const temporary = `${folder}/.#${name}${process.random.hex(16)}`;
  const sources = systemd.store.read(unit)?.sources ?? [];
  const before = isFull ? (sources[0]?.text ?? '') : formatDropIn(path, sources);
  files.makeDirectory(folder, true);
  if (files.write(temporary, before)) return `Failed to create temporary file "${temporary}"`;
  try {
    if (!(yield* runEditor(request, temporary))) return NO_EDITOR;
    const text = trimMarkers(files.read(temporary) ?? '');
    if (text === '') yield* request.warn(`Editing "${path}" canceled: temporary file is empty.\n`);
    else if (files.write(path, `${text}\n`)) return `Failed to rename "${temporary}" to "${path}"`;
    return undefined;
  } finally {
    files.remove(temporary);
    if (!isFull && files.list(folder)?.length === 0) files.remove(folder);
  }
}

/**
 * Builds the text to edit: the drop-in between two marker lines, followed by the unit's other files
 * as comments.
 */
function formatDropIn(path: string, sources: readonly { path: string; text: string }[]): string {
  const own = sources.find((source) => source.path === path)?.text ?? '';
  const others = sources
    .filter((source) => source.path !== path)
    .map((source) => `\n\n### ${source.path}\n${source.text.trim().replace(/^/gm, '# ')}`);
  const editable = `${START}\n\n${own.replace(/\n?$/, '\n')}\n${END}`;
  return `### Editing ${path}\n${editable}${others.join('')}\n`;
}

function trimMarkers(text: string): string {
  const start = text.includes(START) ? text.indexOf(START) + START.length : 0;
  return text.slice(start).split(END)[0]!.trim();
}

/** Runs the first editor that exists, ignoring its exit code. Returns false if there is none. */
function* runEditor({ env, process }: Request, path: string): Task<boolean> {
  for (const editor of editorsOf(env)) {
    const child = spawnChild(process, [...editor.trim().split(/\s+/), path], env);
    if ('why' in child) continue;
    yield* wait(child.exited);
    return true;
  }
  return false;
}

function editorsOf(env: Environment): string[] {
  const chosen = env['SYSTEMD_EDITOR'] ?? env['EDITOR'] ?? env['VISUAL'];
  return [...(chosen ? [chosen] : []), 'editor', 'nano', 'vim', 'vi'];
}
