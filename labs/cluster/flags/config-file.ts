import { parseOneYaml } from '../encoding/yaml/yaml.ts';

/** A component's `--config` file. Fields are dotted paths, such as `iptables.syncPeriod`. */
export interface ConfigSchema {
  readonly apiVersion: string;
  readonly kind: string;
  /** The Go source location that the real program's errors print as the name of its scheme. */
  readonly scheme: string;
  /** Fields that have an effect in the lab, separated by whitespace. */
  readonly simulated: string;
  /** All other fields, each as `path` or `path=default`. */
  readonly ignored: string;
}

export interface ConfigFile {
  /** The simulated fields that are set. */
  readonly values: ReadonlyMap<string, unknown>;
  /** The fields that are set but that the lab doesn't simulate. */
  readonly ignored: readonly string[];
  /** The strict decoder's error, if there are unknown fields. */
  readonly strictError: string | undefined;
}

/** Returns the decoder's error message on failure. Source: apimachinery runtime/serializer/json */
export function decodeConfigFile(text: string, schema: ConfigSchema): ConfigFile | string {
  const document = parseOneYaml(text);
  if (typeof document === 'string') return document;
  const { apiVersion, kind, ...fields } = isObject(document.value) ? document.value : {};
  if (!kind) return `Object 'Kind' is missing in '${text}'`;
  if (!apiVersion) return `Object 'apiVersion' is missing in '${text}'`;
  if (kind !== schema.kind || apiVersion !== schema.apiVersion) {
    const what = `no kind ${JSON.stringify(kind)} is registered`;
    return `${what} for version ${JSON.stringify(apiVersion)} in scheme "${schema.scheme}"`;
  }
  const simulated = schema.simulated.split(/\s+/);
  const defaults = new Map(
    schema.ignored.split(/\s+/).map((field) => field.split('=') as [path: string, initial: string]),
  );
  const paths = [...simulated, ...defaults.keys()];
  const values = new Map<string, unknown>();
  const ignored: string[] = [];
  const unknown: string[] = [];
  const visit = (path: string, value: unknown): void => {
    if (simulated.includes(path)) {
      if (value !== null) values.set(path, value);
    } else if (defaults.has(path)) {
      if (!isUnset(value) && String(value) !== defaults.get(path)) ignored.push(path);
    } else if (!paths.some((known) => known.startsWith(`${path}.`))) {
      unknown.push(`unknown field "${path}"`);
    } else if (isObject(value)) {
      for (const [key, inner] of Object.entries(value)) visit(`${path}.${key}`, inner);
    } else if (value !== null) ignored.push(path);
  };
  for (const [key, value] of Object.entries(fields)) visit(key, value);
  const strictError =
    unknown.length > 0 ? `strict decoding error: ${unknown.join(', ')}` : undefined;
  return { values, ignored, strictError };
}

/** The log line for settings without effect. Undefined if there are none. */
export function describeIgnoredFields(fields: readonly string[]): string | undefined {
  return fields.length > 0 ? `This lab does not model ${fields.join(', ')}: ignored` : undefined;
}

/** Adding a field above the one that kubeadm wrote is an easy mistake, and has no effect. */
export function describeRepeatedKey(text: string): string | undefined {
  const keys: string[] = text.match(/^\w+(?=:)/gm) ?? [];
  const key = keys.find((one, at) => keys.indexOf(one) < at);
  return key && `This lab does not model the warning for a repeated key: using the last "${key}"`;
}

function isObject(value: unknown): value is Record<string, unknown> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

/** Treats zero values as unset, because kubeadm writes a zero value for every field it defaults. */
function isUnset(value: unknown): boolean {
  if (!value || value === '0s' || value === '0') return true;
  return typeof value === 'object' && Object.values(value).every(isUnset);
}
