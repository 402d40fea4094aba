import { formats } from './formats.ts';
import { functions } from './functions.ts';
import { CompileError, type Filter } from './syntax.ts';

/** jq 1.6 functions that aren't implemented. */
const absent = new Set([
  ...['capture', 'debug', 'delpaths', 'env', 'explode', 'fromdate', 'getpath', 'gmtime'],
  ...['implode', 'index', 'indices', 'input', 'inputs', 'inside', 'isvalid', 'leaf_paths', 'match'],
  ...['mktime', 'now', 'path', 'paths', 'recurse', 'repeat', 'rindex', 'scan', 'setpath', 'splits'],
  ...['strftime', 'strptime', 'todate', 'transpose', 'until', 'walk', 'while', 'floor', 'sqrt'],
]);

/**
 * Finds undefined variables, functions and formats before the filter runs, as jq does.
 * @param variables The variables in scope.
 */
export function check(filter: Filter, variables: ReadonlySet<string>): CompileError | undefined {
  const own = checkName(filter, variables);
  if (own) return own;
  const inner =
    filter.kind === 'bind' || filter.kind === 'reduce'
      ? new Set([...variables, filter.name])
      : variables;
  for (const part of partsOf(filter)) {
    const fault = check(part, inner);
    if (fault) return fault;
  }
  return undefined;
}

function checkName(filter: Filter, variables: ReadonlySet<string>): CompileError | undefined {
  if (filter.kind === 'variable' && !variables.has(filter.name)) {
    return new CompileError(`$${filter.name} is not defined`, filter.at);
  }
  if (filter.kind === 'format' && !(filter.name in formats)) {
    return new CompileError(`${filter.name} is not a valid format`, 0);
  }
  if (filter.kind !== 'call') return undefined;
  const name = `${filter.name}/${filter.args.length}`;
  if (name in functions || name === 'del/1') return undefined;
  const why = absent.has(filter.name) ? 'is not part of this lab' : 'is not defined';
  return new CompileError(`${name} ${why}`, filter.at);
}

function partsOf(filter: Filter): readonly Filter[] {
  const parts: Filter[] = [];
  for (const value of Object.values(filter) as unknown[]) collectParts(value, parts);
  return parts;
}

function collectParts(value: unknown, parts: Filter[]): void {
  if (Array.isArray(value)) for (const item of value) collectParts(item, parts);
  else if (typeof value === 'object' && value !== null && 'kind' in value) {
    parts.push(value as Filter);
  }
}
