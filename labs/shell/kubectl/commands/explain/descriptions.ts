import { apiServiceDescriptions } from '../../../../cluster/api/api-service-types.ts';
import { descriptionTable } from './description-table.ts';

interface TypeNotes {
  /** Descriptions by field name. The type's own description has the key ''. */
  readonly texts: Map<string, string>;
  readonly needed: Set<string>;
}

let notes: Map<string, TypeNotes> | undefined;
const enumValues = new Map<string, readonly string[]>();

function readTable(): Map<string, TypeNotes> {
  const read = new Map<string, TypeNotes>();
  let [type, field]: [TypeNotes | undefined, string] = [undefined, ''];
  for (const line of (descriptionTable + apiServiceDescriptions).split('\n')) {
    const listed = /^(\w+) = (.*)$/.exec(line);
    const started = /^ {2}(\w*)(!?) \| (.*)$/.exec(line);
    if (listed) enumValues.set(listed[1]!, listed[2]!.split(' '));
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

/** The description of a field, or of the type itself if `field` is omitted. */
export function descriptionOf(type: string, field = ''): string | undefined {
  const text = notesOf(type)?.texts.get(field) ?? notesOf('TypeMeta')?.texts.get(field);
  return text?.replace(/ ?¶ ?/g, '\n');
}

export function isRequiredField(type: string, field: string): boolean {
  return notesOf(type)?.needed.has(field) ?? false;
}

export function enumValuesOf(type: string): readonly string[] {
  notes ??= readTable();
  return enumValues.get(type) ?? [];
}
