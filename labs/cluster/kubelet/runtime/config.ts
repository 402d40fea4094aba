import type { Files } from '../../machine/index.ts';
import { CONFIG_PATH, containerdConfig } from './stock-config.ts';

export { describeIgnoredCni } from './cni-config.ts';

export interface RuntimeConfig {
  readonly socketPath?: string | undefined;
  readonly isCriDisabled?: boolean;
  /** A warning that lists the configured settings that have no effect in the lab. */
  readonly warning?: string | undefined;
}

/** The output and exit code when containerd exits instead of starting. */
interface Exit {
  readonly code: number;
  readonly text: string;
}

const CRI_PLUGIN = 'io.containerd.grpc.v1.cri';
const VALUE = /^("(\\.|[^"\\])*"|'[^']*'|true|false|[+-]?\d[\w.:+-]*|\[.*\]|\{.*\})$/s;

/**
 * Parses containerd's arguments and `config.toml`. This module is loaded only if one of them
 * differs from the default. The position and wording of TOML syntax errors are approximate.
 *
 * Source: containerd 1.7 cmd/containerd/command/main.go; services/server/config/config.go
 */
export function loadRuntimeConfig(
  files: Pick<Files, 'read'>,
  args: readonly string[],
): RuntimeConfig | Exit {
  const line = args.join(' ');
  if (line === '--version' || line === '-v') {
    return { code: 0, text: 'containerd github.com/containerd/containerd v1.7.24\n' };
  }
  if (line === 'config default') {
    return { code: 0, text: containerdConfig.replace('Cgroup = true', 'Cgroup = false') };
  }
  const given = /^(?:--config|-c)[ =](\S+)$/.exec(line)?.[1];
  if (line !== '' && given === undefined) return fail(`this lab does not model '${line}'`);
  const path = given ?? CONFIG_PATH;
  const text = files.read(path);
  if (text === undefined) return given ? fail(`open ${path}: no such file or directory`) : {};
  const values = parseToml(text);
  if (typeof values === 'string') return fail(`failed to load TOML: ${path}: ${values}`);
  const disabled = [...(values.get('disabled_plugins') ?? '').matchAll(/["']([^"']*)["']/g)].map(
    ([, name = '']) => name,
  );
  const short = disabled.find((name) => name.split('.').length < 4);
  if (short !== undefined && values.get('version') === '2') {
    const why = `invalid disabled plugin URI "${short}" expect io.containerd.x.vx`;
    return fail(`failed to load TOML from ${path}: ${why}`);
  }
  const stock = parseToml(containerdConfig) as Map<string, string>;
  const isCri = (name: string): boolean => name === 'cri' || name === CRI_PLUGIN;
  const ignored = [
    ...[...values]
      .filter(([key]) => !['version', 'disabled_plugins', 'grpc.address'].includes(key))
      .filter(([key, value]) => stock.get(key) !== value)
      .map(([key]) => key.replaceAll('"', '')),
    ...disabled.filter((name) => !isCri(name)).map((name) => `disabling ${name}`),
  ];
  return {
    socketPath: values
      .get('grpc.address')
      ?.slice(1, -1)
      .replace(/^\/var\/run\//, '/run/'),
    isCriDisabled: disabled.some(isCri),
    warning:
      ignored.length > 0 ? `This lab does not model ${ignored.join(', ')}: ignored` : undefined,
  };
}

function fail(why: string): Exit {
  return { code: 1, text: `containerd: ${why}\n` };
}

/** Maps each dotted key to its raw TOML value, or returns an error in go-toml's format. */
function parseToml(text: string): Map<string, string> | string {
  const values = new Map<string, string>();
  const tables = new Set<string>();
  let table = '';
  let pending = '';
  for (const [index, raw] of text.split('\n').entries()) {
    const line = pending + raw.replace(/("[^"]*"|'[^']*')|#.*/g, '$1').trim();
    const error = (why: string): string => `(${index + 1}, ${raw.search(/\S|$/) + 1}): ${why}`;
    const isOpenArray = /^[^=]*=\s*\[/.test(line) && !line.endsWith(']');
    pending = isOpenArray ? line : '';
    if (line === '' || isOpenArray) continue;
    if (line.startsWith('[')) {
      if (!line.endsWith(']'))
        return error('unexpected token unclosed table key, was expecting a table key');
      if (tables.has(line) && !line.startsWith('[[')) return error('duplicated tables');
      tables.add(line);
      table = `${line.replace(/^\[+|\]+$/g, '').replaceAll("'", '"')}.`;
      continue;
    }
    const at = line.indexOf('=');
    if (at < 0) return error('was expecting token =, but got EOF instead');
    const [key, value] = [table + line.slice(0, at).trim(), line.slice(at + 1).trim()];
    if (value === '') return error('expecting a value');
    if (!VALUE.test(value)) return error(`no value can start with ${value[0]}`);
    if (values.has(key)) return error(`The following key was defined twice: ${key}`);
    values.set(key, value);
  }
  return pending === '' ? values : `(${text.split('\n').length}, 1): unterminated array`;
}
