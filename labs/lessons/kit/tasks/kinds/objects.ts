/* State checks on API objects. See object-target.ts for how they're named. */
import type { Deployment, Pod, Service } from '../../../../cluster/api/index.ts';
import type { ObjectSnapshot } from '../../../../observers/scene-shape.ts';
import type { LabView } from '../../definition/lesson.ts';
import { capitalize, miss, otherTarget, type Miss } from '../check.ts';
import type { Since, StateCheck, Verdict } from '../check.ts';
import {
  apiCallsOf,
  canReadObjects,
  describeTarget,
  findObjects,
  hasSucceeded,
  isNamed,
  isWrite,
  kindOf,
  parseTarget,
  type ObjectTarget,
} from './object-target.ts';

/** Returns what is wrong with the object, or undefined. `''` keeps the task open in silence. */
export type Requirement<T> = (object: T, view: LabView, since: Since) => string | Miss | undefined;

/** An object exists, and meets the requirements. For several objects, one is enough. */
export function exists<T = ObjectSnapshot>(
  object: string,
  ...requirements: readonly Requirement<T>[]
): StateCheck {
  const target = parseTarget(object);
  return {
    target: { kind: 'object', object },
    topic: object,
    what: describeTarget(target),
    holds: (view) =>
      !canReadObjects(view) || findObjects(view, target).length > 0 ? 'done' : undefined,
    judge(view, since) {
      const found = findObjects(view, target);
      const problems = found.map((one) =>
        requirements.reduce<string | Miss | undefined>(
          (problem, require) => problem ?? require(one as T, view, since),
          undefined,
        ),
      );
      if (problems.includes(undefined)) return 'done';
      const problem = typeof problems[0] === 'string' ? miss(problems[0]) : problems[0];
      return problem?.why ? problem : (findOtherWrite(target, since) ?? problem);
    },
  };
}

/** No such object exists. */
export function gone(object: string): StateCheck {
  const target = parseTarget(object);
  return {
    target: { kind: 'object', object },
    topic: object,
    what: `${describeTarget(target)} deleted`,
    judge(view, since) {
      const found = findObjects(view, target);
      if (found.length === 0) return canReadObjects(view) ? 'done' : undefined;
      const isDeleted = found.every(({ metadata }) => 'deletionTimestamp' in metadata);
      return isDeleted ? { why: '', isWaiting: true } : findOtherWrite(target, since);
    },
  };
}

/** Explains the latest change to the target's kind, if it was to another name or namespace. */
export function findOtherWrite(target: ObjectTarget, { programs }: Since): Miss | undefined {
  const call = programs.flatMap(apiCallsOf).filter(isWrite).at(-1);
  if (call?.name === undefined || !hasSucceeded(call)) return undefined;
  const wanted = describeTarget(target);
  if (call.query.includes('dryRun=')) return miss('That was a dry run, which changes nothing.');
  if (call.resource !== target.resource) {
    if (!isNamed(target, call.name)) return undefined;
    return miss(`That was the ${kindOf(call.resource)} \`${call.name}\`, not ${wanted}.`);
  }
  if (!isNamed(target, call.name)) return otherTarget(`That was \`${call.name}\`, not ${wanted}.`);
  if (call.namespace === target.namespace) return undefined;
  return otherTarget(
    `That was in the namespace \`${call.namespace}\`, not \`${target.namespace}\`.`,
  );
}

/** `nginx` matches any tag and the default registry. `nginx:1.28` matches only that tag. */
function isImage(actual: string | undefined, wanted: string): boolean {
  const name = (actual ?? '').replace(/^(docker\.io\/)?(library\/)?/, '');
  return name === wanted || (!wanted.includes(':') && name.startsWith(`${wanted}:`));
}

export function pod(name: string, { image }: { readonly image?: string } = {}): StateCheck {
  return exists<Pod>(`pods/${name}`, ({ spec }) => {
    const actual = spec.containers[0]?.image;
    if (image === undefined || isImage(actual, image)) return undefined;
    return otherTarget(
      `\`${name}\` has the image \`${actual}\`, not \`${image}\`. Delete it, and create it again.`,
    );
  });
}

export function deployment(name: string, wanted: { image: string; replicas: number }): StateCheck {
  return exists<Deployment>(`deployments/${name}`, ({ spec }) => {
    const image = spec.template.spec.containers[0]?.image;
    if (!isImage(image, wanted.image)) {
      const fix = `kubectl set image deployment/${name} '*=${wanted.image}'`;
      return otherTarget(`\`${name}\` runs \`${image}\`, not \`${wanted.image}\`. Run \`${fix}\`.`);
    }
    if (spec.replicas === wanted.replicas) return undefined;
    const fix = `kubectl scale deployment ${name} --replicas=${wanted.replicas}`;
    const count = `${spec.replicas} ${spec.replicas === 1 ? 'replica' : 'replicas'}`;
    const why = `\`${name}\` asks for ${count}, not ${wanted.replicas}. Run \`${fix}\`.`;
    return (spec.replicas ?? 1) > wanted.replicas ? otherTarget(why) : miss(why);
  });
}

/** A Deployment or StatefulSet asks for exactly this many replicas. */
export function replicas(object: string, count: number): StateCheck {
  const target = parseTarget(object);
  const check = exists<Deployment>(object, ({ spec }, _, { programs }) => {
    if (spec.replicas === count) return undefined;
    const wasChanged = programs
      .flatMap(apiCallsOf)
      .some((call) => isWrite(call) && hasSucceeded(call) && call.name === target.name);
    const name = capitalize(describeTarget(target));
    return wasChanged ? otherTarget(`${name} asks for ${spec.replicas}, not ${count}.`) : '';
  });
  return { ...check, target: { kind: 'replicas', object, replicas: count } };
}

interface ServiceSpec {
  /** The prefix of the pods that it has to select, such as `shop-`. */
  readonly selects: string;
  readonly port?: number;
  readonly type?: string;
}

export function service(name: string, { port, selects, type }: ServiceSpec): StateCheck {
  const again = 'Delete it, and create it again.';
  return exists<Service>(`services/${name}`, ({ spec }, view): Exclude<Verdict, 'done'> => {
    if (type !== undefined && spec.type !== type) {
      return miss(`\`${name}\` is a \`${spec.type}\` Service, not a \`${type}\` one. ${again}`);
    }
    const selector = Object.entries(spec.selector ?? {});
    const isSelected = ({ metadata: { labels = {} } }: ObjectSnapshot): boolean =>
      selector.length > 0 && selector.every(([key, value]) => labels[key] === value);
    const pods = parseTarget(`pods/${selects}*`);
    if (!findObjects(view, pods).some(isSelected)) {
      return miss(`The selector of \`${name}\` matches none of ${describeTarget(pods)}. ${again}`);
    }
    const isPort = (one: { port: number; targetPort?: number | string }): boolean =>
      one.port === port && (typeof one.targetPort !== 'number' || one.targetPort === port);
    if (port === undefined || spec.ports?.some(isPort)) return undefined;
    return miss(`\`${name}\` has to forward port ${port} to the pods’ port ${port}. ${again}`);
  });
}
