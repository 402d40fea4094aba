import { apiServiceDescriptions } from '../../../../cluster/api/api-service-types.ts';
import { descriptionTable } from './description-table.ts';

interface TypeNotes {
  /** By field; the type's own stands under ''. */
  readonly texts: Map<string, string>;
  readonly needed: Set<string>;
}

let notes: Map<string, TypeNotes> | undefined;
const words = new Map<string, readonly string[]>();

function readTable(): Map<string, TypeNotes> {
  const read = new Map<string, TypeNotes>();
  let [type, field]: [TypeNotes | undefined, string] = [undefined, ''];
  for (const line of (descriptionTable + apiServiceDescriptions).split('\n')) {
    const listed = /^(\w+) = (.*)$/.exec(line);
    const started = /^ {2}(\w*)(!?) \| (.*)$/.exec(line);
    if (listed) words.set(listed[1]!, listed[2]!.split(' '));
    else if (started) {
      field = started[1]!;
      if (started[2] === '!') type!.needed.add(field);
      type!.texts.set(field, started[3]!);
    } else if (line.startsWith('    ')) {
      type!.texts.set(field, `${type!.texts.get(field)} ${line.trim()}`);
    } else if (line !== '') read.set(line, (type = { texts: new Map(), needed: new Set() }));
  }
  return read;
}

function notesOf(type: string): TypeNotes | undefined {
  notes ??= readTable();
  return notes.get(type);
}

/** What is said of a field, or of a type itself. Errors: undefined where nothing is */
export function descriptionOf(type: string, field = ''): string | undefined {
  const text = notesOf(type)?.texts.get(field) ?? notesOf('TypeMeta')?.texts.get(field);
  return text?.replace(/ ?¶ ?/g, '\n');
}

export function isNeeded(type: string, field: string): boolean {
  return notesOf(type)?.needed.has(field) ?? false;
}

/** The only words that a type knows. */
export function wordsOf(type: string): readonly string[] {
  notes ??= readTable();
  return words.get(type) ?? [];
}
