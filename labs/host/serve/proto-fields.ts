import { apiServiceTypes } from '../../cluster/api/api-service-types.ts';
import { addTypes } from '../../cluster/api/index.ts';
import { moreTypeTable } from '../../cluster/api/more-type-table.ts';
import { protoTable } from './proto-table.ts';

// Protobuf and OpenAPI need a kind's schema before the request reaches the lab.
addTypes(moreTypeTable);
addTypes(apiServiceTypes);

export interface ProtoField {
  readonly name: string;
  /** A pointer in Go, so a zero value is different from an unset field. */
  readonly isPointer: boolean;
}

interface ProtoType {
  /** Group and version: `core/v1`. */
  readonly place: string;
  readonly fields: ReadonlyMap<number, ProtoField>;
}

let table: ReadonlyMap<string, ProtoType> | undefined;

/** A type's fields by field number, or undefined for an unknown type. */
export function protoFieldsOf(type: string): ReadonlyMap<number, ProtoField> | undefined {
  return readTable().get(type)?.fields;
}

/** A type's group and version, such as `core/v1`. Shared types are in `meta/v1`. */
export function protoGroupVersionOf(type: string): string {
  return readTable().get(type)?.place ?? 'meta/v1';
}

function readTable(): ReadonlyMap<string, ProtoType> {
  table ??= new Map(
    [...protoTable.matchAll(/^(\w+) (\S+)\n((?: {2}.*\n)+)/gm)].map(([, type, place, text]) => [
      type!,
      { place: place!, fields: new Map(text!.trim().split(/,\s+/).map(readField)) },
    ]),
  );
  return table;
}

/** Parses an entry such as `name 1` or `spec 2*`. */
function readField(text: string): readonly [number, ProtoField] {
  const [name = '', number = ''] = text.split(' ');
  return [Number.parseInt(number, 10), { name, isPointer: number.endsWith('*') }];
}
