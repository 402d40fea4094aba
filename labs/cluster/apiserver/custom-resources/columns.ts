import { ageOf, type Cell, type Column, type PrinterColumn } from '../../api/index.ts';
import { ageColumn, nameColumn } from '../../api/kinds/column-table.ts';
import { formatValue, walkPath } from '../../encoding/jsonpath/jsonpath.ts';
import { isPathError, parsePath } from '../../encoding/jsonpath/syntax.ts';

/** Source: apiextensions-apiserver pkg/registry/customresource/tableconvertor */
export function columnsOf(printed: readonly PrinterColumn[] = []): Column[] {
  if (printed.length === 0) return [nameColumn, { ...ageColumn, type: 'date' }];
  const columns = printed.map(({ jsonPath, type, description, ...rest }): Column => ({
    ...rest,
    type: type as NonNullable<Column['type']>,
    description:
      description ?? `Custom resource definition column (in JSONPath format): ${jsonPath}`,
    cell: (object, nowSeconds) => cellOf(type, valueAt(object, jsonPath), nowSeconds),
  }));
  return [nameColumn, ...columns];
}

/** The first value that a JSONPath finds. */
export function valueAt(object: object, jsonPath: string): unknown {
  const path = parsePath(jsonPath);
  const found = isPathError(path) ? path : walkPath(path, object);
  return isPathError(found) ? undefined : found[0];
}

function cellOf(type: string, value: unknown, nowSeconds: number): Cell {
  if (value === undefined || value === null) return null;
  if (type === 'string') return formatValue(value);
  if (type === 'date') return typeof value === 'string' ? ageOf(value, nowSeconds) : null;
  if (type === 'boolean') return typeof value === 'boolean' ? value : null;
  if (typeof value !== 'number') return null;
  return type === 'integer' ? Math.trunc(value) : value;
}
