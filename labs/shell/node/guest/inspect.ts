/** Sandbox code that defines `inspect`, an approximation of Node's `util.inspect`. */
export const inspectSource = String.raw`
const quote = (text) => {
  const escaped = stringify(text).slice(1, -1).replaceAll('\\"', '"');
  if (!text.includes("'")) return "'" + escaped + "'";
  return text.includes('"') ? "'" + escaped.replaceAll("'", "\\'") + "'" : '"' + escaped + '"';
};

const framesOf = (error) => String(error.stack ?? '').split('\n')
  .filter((line) => /^ +at /.test(line) && !/node:internal|\(native\)/.test(line))
  .map((line) => line.replace(/at <\w+> \((.*)\)$/, 'at $1'));

const describeError = (error) => {
  addCallers(error);
  const head = error.message === 'stack overflow' && error.name === 'InternalError'
    ? 'RangeError: Maximum call stack size exceeded'
    : Error.prototype.toString.call(error);
  return [head, ...framesOf(error).slice(0, 10)].join('\n');
};

function inspect(value, depth = 2, seen = []) {
  if (typeof value === 'string') return quote(value);
  if (typeof value === 'bigint') return value + 'n';
  if (typeof value === 'function') {
    return value.name ? '[Function: ' + value.name + ']' : '[Function (anonymous)]';
  }
  if (typeof value !== 'object' || value === null) {
    return Object.is(value, -0) ? '-0' : String(value);
  }
  if (seen.includes(value)) return '[Circular]';
  if (value instanceof Date) return isNaN(value) ? 'Invalid Date' : value.toISOString();
  if (value instanceof RegExp) return String(value);
  if (value instanceof Promise) return 'Promise { <use await to get its value> }';
  const kind = Object.getPrototypeOf(value)?.constructor?.name ?? 'Object';
  if (depth < 0) return '[' + kind + ']';
  const show = (item) => inspect(item, depth - 1, [...seen, value]);
  const label = (key) => (/^[a-z_$][\w$]*$/i.test(key) ? key : quote(key));
  const field = (key) => label(key) + ': ' + show(value[key]);
  const list = (start, items, showItem, end) => {
    const shown = items.slice(0, 100).map((item) => showItem(item));
    if (items.length > 100) shown.push('... ' + (items.length - 100) + ' more items');
    return layOut(start, shown, end, seen.length);
  };
  if (Array.isArray(value)) return list('[', value, show, ']');
  if (value instanceof Uint8Array) {
    return list(kind + '(' + value.length + ') [', [...value], show, ']');
  }
  if (value instanceof Set) return list('Set(' + value.size + ') {', [...value], show, '}');
  if (value instanceof Map) {
    const entry = ([key, item]) => show(key) + ' => ' + show(item);
    return list('Map(' + value.size + ') {', [...value], entry, '}');
  }
  if (value instanceof Error) {
    const keys = Object.keys(value).filter((key) => !/^(name|message|stack|cause)$/.test(key));
    if ('cause' in value) keys.push('cause');
    const more = keys.map((key) => '\n  ' + field(key).replaceAll('\n', '\n  '));
    return describeError(value) + more.join('');
  }
  return list(kind === 'Object' ? '{' : kind + ' {', Object.keys(value), field, '}');
}

function layOut(start, items, end, level) {
  if (items.length === 0) return start + end;
  const line = start + ' ' + items.join(', ') + ' ' + end;
  if (line.length + 2 * level <= 72 && !line.includes('\n')) return line;
  return start + ('\n' + items.join(',\n')).replaceAll('\n', '\n  ') + '\n' + end;
}
`;
