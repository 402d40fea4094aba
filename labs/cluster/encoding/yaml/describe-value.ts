import type { Json } from '../../api/json.ts';

/** Formats a go-yaml value like Go's `%#v`, such as `map[interface {}]interface {}{"a":1}`. */
export function describeValue(value: Json): string {
  if (Array.isArray(value)) return `[]interface {}{${value.map(describeValue).join(', ')}}`;
  if (value === null) return 'interface {}(nil)';
  if (typeof value !== 'object') return JSON.stringify(value);
  const fields = Object.entries(value).map(([name, inner]) => {
    return `${JSON.stringify(name)}:${describeValue(inner)}`;
  });
  return `map[interface {}]interface {}{${fields.join(', ')}}`;
}
