import { apiServiceTypes } from '../../cluster/api/api-service-types.ts';
import { addTypes } from '../../cluster/api/index.ts';
import { moreTypeTable } from '../../cluster/api/more-type-table.ts';
import { protoTable } from './proto-table.ts';

// Protobuf and OpenAPI need a kind's schema before the request reaches the lab.
addTypes(moreTypeTable);
addTypes(apiServiceTypes);

/** A field as protobuf knows it. */
export interface ProtoField {
  readonly name: string;
  /** Zero is a value of its own. */
  readonly isPointer: boolean;
}

interface ProtoType {
  /** Group and version: `core/v1`. */
  readonly place: string;
  readonly fields: ReadonlyMap<number, ProtoField>;
}

let table: ReadonlyMap<string, ProtoType> | undefined;

/** The fields of a type by their numbers. Errors: undefined where there is no such type */
export function protoFieldsOf(type: string): ReadonlyMap<number, ProtoField> | undefined {
  return readTable().get(type)?.fields;
}

/** In which group and version a type stands. Shape: `core/v1`, and `meta/v1` for what all have */
export function placeOf(type: string): string {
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

/** Shape: `name 1`, `spec 2*` */
function readField(text: string): readonly [number, ProtoField] {
  const [name = '', number = ''] = text.split(' ');
  return [Number.parseInt(number, 10), { name, isPointer: number.endsWith('*') }];
}
