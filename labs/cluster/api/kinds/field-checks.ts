import { duplicate, invalidValue, required, unsupported, type FieldError } from '../field-error.ts';
import { atMost, isDnsLabel } from '../name-rule.ts';

/*
 * Validators shared by many fields. Most take the field's value and its path.
 *
 * Source: pkg/apis/core/validation/validation.go; apimachinery util/validation
 */

export const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

/** Validates a required DNS label. */
export function checkLabel(name: string | undefined, at: string): FieldError[] {
  if (!name) return [required(at)];
  return isDnsLabel(name).map((why) => invalidValue(at, name, why));
}

/** Validates a required enum value. */
export function checkEnum(
  word: string | undefined,
  known: readonly string[],
  at: string,
): FieldError[] {
  if (!word) return [required(at)];
  return known.includes(word) ? [] : [unsupported(at, word, known)];
}

export function checkNotNegative(value: number | undefined, at: string): FieldError[] {
  if (value === undefined || value >= 0) return [];
  return [invalidValue(at, value, 'must be greater than or equal to 0')];
}

/** Validates a non-negative integer or percentage. Source: `ValidatePositiveIntOrPercent` */
export function checkIntOrPercent(share: number | string, at: string): FieldError[] {
  if (typeof share === 'number') return checkNotNegative(share, at);
  if (/^\d+%$/.test(share)) return [];
  const why = "a valid percent string must be a numeric string followed by an ending '%'";
  return [
    invalidValue(at, share, `${why} (e.g. '1%', or '93%', regex used for validation is '[0-9]+%')`),
  ];
}

/** Like `checkIntOrPercent`, but also rejects more than 100%. Source: `IsNotMoreThan100Percent` */
export function checkAtMost100Percent(
  share: number | string | undefined,
  at: string,
): FieldError[] {
  if (share === undefined) return [];
  const errors = checkIntOrPercent(share, at);
  const isTooMuch = typeof share === 'string' && Number.parseInt(share, 10) > 100;
  if (errors.length > 0 || !isTooMuch) return errors;
  return [invalidValue(at, share, 'must not be greater than 100%')];
}

/** Validates a port number or a named port. */
export function checkPort(port: number | string | undefined, at: string): FieldError[] {
  if (typeof port !== 'string') {
    const isPort = port !== undefined && port >= 1 && port <= 65_535;
    return isPort ? [] : [invalidValue(at, port ?? 0, 'must be between 1 and 65535, inclusive')];
  }
  return checkPortName(port).map((why) => invalidValue(at, port, why));
}

/**
 * Validates one port of a Service, Endpoints or EndpointSlice.
 *
 * @param names Whether a name is required when there are several ports, and must be unique.
 */
export function checkPortNameAndProtocol(
  ports: readonly { name?: string; protocol?: string }[],
  index: number,
  at: string,
  names: 'required' | 'unique' | 'required unique',
): FieldError[] {
  const { name = '', protocol } = ports[index]!;
  const isRequired = names !== 'unique' && ports.length > 1;
  const errors = name || isRequired ? checkLabel(name, `${at}.name`) : [];
  const mustDiffer = names !== 'required' && (name || !isRequired);
  if (mustDiffer && ports.findIndex((other) => (other.name ?? '') === name) < index) {
    errors.push(duplicate(`${at}.name`, name));
  }
  return [...errors, ...checkEnum(protocol || 'TCP', ['SCTP', 'TCP', 'UDP'], `${at}.protocol`)];
}

/** Source: apimachinery util/validation `IsValidPortName` */
export function checkPortName(name: string): string[] {
  const faults: readonly (readonly [isFault: boolean, why: string])[] = [
    [
      !/^[-a-z0-9]+$/.test(name),
      'must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)',
    ],
    [!/[a-z]/.test(name), 'must contain at least one letter (a-z)'],
    [name.includes('--'), 'must not contain consecutive hyphens'],
    [/^-|-$/.test(name), 'must not begin or end with a hyphen'],
  ];
  return [...atMost(name, 15), ...faults.filter(([isFault]) => isFault).map(([, why]) => why)];
}
