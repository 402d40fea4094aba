import type { KubeObject } from '../../../../cluster/api/index.ts';
import { Failure } from '../../cli/failure.ts';
import { isPathError, parseRelaxed } from '../../../../cluster/encoding/jsonpath/syntax.ts';
import { walkPath } from '../../../../cluster/encoding/jsonpath/jsonpath.ts';

/** What `kubectl wait` waits for: creation, deletion, or a predicate on the object. */
export type WaitCondition = 'create' | 'delete' | ((object: KubeObject) => boolean | Failure);

/**
 * Parses one `--for` value, such as `condition=Ready`, `condition=Ready=False` or
 * `jsonpath={.status.phase}=Running`.
 *
 * Source: kubectl pkg/cmd/wait/wait.go `conditionFuncsFor`, condition.go, json.go
 */
export function readWaitCondition(word: string): WaitCondition | Failure {
  const lower = word.toLowerCase();
  if (lower === 'create' || lower === 'delete') return lower;
  if (word.startsWith('condition=')) {
    const [name = '', value = 'true'] = word.slice('condition='.length).split(/=(.*)/s);
    return (object) => hasCondition(object, name.toLowerCase(), value.toLowerCase());
  }
  if (word.startsWith('jsonpath=')) return readJsonPathCondition(word.slice('jsonpath='.length));
  return new Failure(`unrecognized condition: ${JSON.stringify(word)}`);
}

interface Condition {
  readonly type?: string;
  readonly status?: string;
  readonly observedGeneration?: number;
}

/** A condition doesn't count if its `observedGeneration` is behind the object's generation. */
function hasCondition({ metadata, status = {} }: KubeObject, name: string, value: string): boolean {
  const { conditions = [], observedGeneration } = status as {
    readonly conditions?: readonly Condition[];
    readonly observedGeneration?: number;
  };
  const found = conditions.find(({ type }) => type?.toLowerCase() === name);
  if (found === undefined) return false;
  const observed = found.observedGeneration ?? observedGeneration;
  if (observed !== undefined && observed < (metadata.generation ?? 0)) return false;
  return found.status?.toLowerCase() === value;
}

const EXAMPLE = "--for=jsonpath='{.status.readyReplicas}'=3";

/** Splits on a single `=`, because `==` is part of a JSONPath filter. */
function readJsonPathCondition(text: string): WaitCondition | Failure {
  const [expression = '', given, ...more] = text.split(/(?<!=)=(?!=)/);
  if (more.length > 0) {
    const short = EXAMPLE.slice(0, -2);
    return new Failure(`jsonpath wait format must be ${EXAMPLE} or ${short}`);
  }
  const path = parseRelaxed(expression);
  if (isPathError(path)) return new Failure(path.error);
  const value = given?.replace(/^['"]+|['"]+$/g, '');
  if (value === '') {
    return new Failure(`jsonpath wait has to have a value after equal sign, like ${EXAMPLE}`);
  }
  return (object) => {
    const found = walkPath(path, object);
    if (isPathError(found) || found.length === 0) return false;
    if (found.length > 1) {
      return new Failure('given jsonpath expression matches more than one value');
    }
    if (value === undefined) return true;
    if (typeof found[0] === 'object') {
      return new Failure('jsonpath leads to a nested object or list which is not supported');
    }
    return String(found[0]).trim() === value.trim();
  };
}
