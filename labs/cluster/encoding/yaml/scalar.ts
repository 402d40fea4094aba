import { decodeBase64 } from '../../api/base64.ts';
import { YamlError } from './cursor.ts';

type Scalar = string | number | boolean | null;

/** go-yaml follows YAML 1.1, which has more spellings for booleans than 1.2. */
const words = new Map<string, Scalar>([
  ...['y', 'Y', 'yes', 'Yes', 'YES', 'true', 'True', 'TRUE', 'on', 'On', 'ON'].map(
    (word) => [word, true] as const,
  ),
  ...['n', 'N', 'no', 'No', 'NO', 'false', 'False', 'FALSE', 'off', 'Off', 'OFF'].map(
    (word) => [word, false] as const,
  ),
  ...['', '~', 'null', 'Null', 'NULL'].map((word) => [word, null] as const),
  ...['.nan', '.NaN', '.NAN'].map((word) => [word, NaN] as const),
  ...['.inf', '.Inf', '.INF', '+.inf', '+.Inf', '+.INF'].map((word) => [word, Infinity] as const),
  ...['-.inf', '-.Inf', '-.INF'].map((word) => [word, -Infinity] as const),
]);

const INTEGER = /^([-+]?)(0x[0-9a-f]+|0b[01]+|0o?[0-7]+|0|[1-9]\d*)$/i;
const FLOAT = /^[-+]?(\.\d+|\d+(\.\d*)?)(e[-+]?\d+)?$/i;

/**
 * Resolves an unquoted scalar to a typed value. A leading zero means octal, so `0400` is 256.
 *
 * Source: go.yaml.in/yaml/v2 resolve.go
 */
export function resolveScalar(text: string): Scalar {
  const word = words.get(text);
  if (word !== undefined) return word;
  if (!/^[-+.\d]/.test(text)) return text;
  const plain = text.replaceAll(text.startsWith('.') ? /(?<=\d)_(?=\d)/g : '_', '');
  const [, sign, digits] = INTEGER.exec(plain) ?? [];
  if (digits !== undefined) {
    const size = Number(digits.replace(/^0o?(?=[0-7])/i, '0o'));
    return sign === '-' && size > 0 ? -size : size;
  }
  // A float that overflows, such as the commit hash 1234e567, stays a string.
  return FLOAT.test(plain) && Number.isFinite(Number(plain)) ? Number(plain) : text;
}

const TAG = 'tag:yaml.org,2002:';

/** Resolves a scalar with an explicit tag. Throws if the text isn't valid for that type. */
export function resolveTagged(text: string, tag: string): Scalar {
  const wanted = tag.startsWith(TAG) ? tag.slice(TAG.length) : '';
  if (wanted === 'binary') {
    const bytes = decodeBase64(text);
    if (bytes === undefined) throw new YamlError('!!binary value contains invalid base64 data');
    return bytes;
  }
  if (!['bool', 'int', 'float', 'null'].includes(wanted)) return text;
  const value = resolveScalar(text);
  const kind = kindOf(value);
  if (kind === wanted || (kind === 'int' && wanted === 'float')) return value;
  throw new YamlError(`cannot decode !!${kind} \`${text}\` as a !!${wanted}`);
}

function kindOf(value: Scalar): string {
  if (value === null) return 'null';
  if (typeof value === 'number') return Number.isInteger(value) ? 'int' : 'float';
  return typeof value === 'boolean' ? 'bool' : 'str';
}
