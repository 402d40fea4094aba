export const consoleSource = String.raw`
const plain = (value) => (typeof value === 'string' ? value : inspect(value));

function format(...values) {
  if (typeof values[0] !== 'string' || values.length === 1) return values.map(plain).join(' ');
  const first = values.shift().replace(/%[sdifjoO%]/g, (mark) => {
    if (mark === '%%') return '%';
    if (values.length === 0) return mark;
    const value = values.shift();
    if (mark === '%s') return plain(value);
    if (mark === '%j') return stringify(value);
    if (mark === '%i') return parseInt(value);
    return /[df]/.test(mark) ? Number(value) : inspect(value, 4);
  });
  return [first, ...values.map(plain)].join(' ');
}

const write = (descriptor, text) => void ask('write', { descriptor, text: String(text) });
const log = (...values) => write(1, format(...values) + '\n');
const warn = (...values) => write(2, format(...values) + '\n');

globalThis.console = {
  log, info: log, debug: log, table: log, warn, error: warn,
  dir: (value, { depth = 2 } = {}) => log(inspect(value, depth ?? Infinity)),
  assert: (isTrue, ...values) => void (isTrue || warn('Assertion failed', ...values)),
};
`;
