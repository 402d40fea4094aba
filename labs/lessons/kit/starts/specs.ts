/*
 * Starting conditions that handle an object with the wrong spec, such as a Deployment with a typo
 * in its image. `kubectl create` can't overwrite an object, so *Solve this step* deletes it first.
 * The solution, or a `keyExists` condition listed afterwards, then creates it again.
 */
import type { ObjectSnapshot } from '../../../observers/scene-shape.ts';
import { findObject } from '../checks/checks.ts';
import type { LabView } from '../definition/lesson.ts';
import type { Start } from './starts.ts';

/** An object as a lesson's solution creates it. */
export interface ObjectSpec {
  /** Its key in etcd. */
  readonly key: string;
  /** The arguments that identify the object to kubectl, such as `deployment shop`. */
  readonly target: string;
  /** The fields that the lesson depends on, by dotted path. */
  readonly fields: Readonly<Record<string, unknown>>;
  /** Returns a message if the reader's version of the object can't work. */
  readonly findProblem?: (object: ObjectSnapshot, view: LabView) => string | undefined;
}

interface ContainerStatus {
  readonly restartCount?: number;
  readonly state?: { readonly waiting?: { readonly reason?: string } };
}

const POD_IMAGE = 'spec.containers.0.image';
const TEMPLATE_IMAGE = 'spec.template.spec.containers.0.image';

/** Use in the step that creates the object. Solve replaces it if any of `spec.fields` differs. */
export function asSpecified(spec: ObjectSpec): Start {
  return startFor(spec, (object) =>
    Object.entries(spec.fields).every(([path, value]) => hasValue(object, path, value)),
  );
}

/** Use in steps after the object was created. Solve replaces it only if it doesn't work. */
export function keptIfWorking(spec: ObjectSpec): Start {
  return startFor(spec, () => true);
}

function startFor(spec: ObjectSpec, isAccepted: (object: ObjectSnapshot) => boolean): Start {
  const findProblem = (view: LabView): string | undefined => {
    const object = findObject(view, spec.key);
    return object && spec.findProblem?.(object, view);
  };
  const isSo = (view: LabView): boolean => {
    const object = findObject(view, spec.key);
    return object === undefined || (isAccepted(object) && findProblem(view) === undefined);
  };
  return { kind: 'seen', isSo, findProblem, line: `kubectl delete ${spec.target}; sleep 5` };
}

export function deploymentSpec(name: string, image: string, replicas: number): ObjectSpec {
  return {
    key: `/registry/deployments/default/${name}`,
    target: `deployment ${name}`,
    fields: { [TEMPLATE_IMAGE]: image, 'spec.replicas': replicas },
    findProblem(object, view) {
      if (fieldOf(object, 'spec.replicas') === 0) {
        const fix = `kubectl scale deployment ${name} --replicas=${replicas}`;
        return `Deployment \`${name}\` has no replicas. Run \`${fix}\`.`;
      }
      const actual = fieldOf(object, TEMPLATE_IMAGE);
      if (actual === image) return undefined;
      const pods = view.objects?.(`/registry/pods/default/${name}-`) ?? [];
      if (!pods.some((pod) => fieldOf(pod, POD_IMAGE) === actual && isFailing(pod))) return;
      const fix = `kubectl set image deployment/${name} '*=${image}'`;
      return `Deployment \`${name}\` ${wrongImage(actual, image)} Run \`${fix}\`.`;
    },
  };
}

export function podSpec(
  name: string,
  image: string,
  fields: ObjectSpec['fields'] = {},
): ObjectSpec {
  return {
    key: `/registry/pods/default/${name}`,
    target: `pod ${name}`,
    fields: { [POD_IMAGE]: image, ...fields },
    findProblem(pod) {
      if (!isFailing(pod)) return undefined;
      const actual = fieldOf(pod, POD_IMAGE);
      const fix = `Run \`kubectl delete pod ${name}\` and create it again`;
      if (actual !== image) return `Pod \`${name}\` ${wrongImage(actual, image)} ${fix}.`;
      const args = fields['spec.containers.0.args'];
      if (!Array.isArray(args) || hasValue(pod, 'spec.containers.0.args', args)) return undefined;
      return `Pod \`${name}\` keeps exiting. ${fix} with \`-- ${args.join(' ')}\`.`;
    },
  };
}

/** The Service that `kubectl expose deployment NAME --port=PORT` creates. */
export function serviceSpec(name: string, port: number): ObjectSpec {
  return {
    key: `/registry/services/specs/default/${name}`,
    target: `service ${name}`,
    fields: { 'spec.ports.0.port': port, 'spec.selector.app': name },
    findProblem(service) {
      const target = fieldOf(service, 'spec.ports.0.targetPort');
      if (typeof target !== 'number' || target === port) return undefined;
      return (
        `Service \`${name}\` targets port ${target}, but its pods listen on ${port}. ` +
        `Run \`kubectl delete service ${name}\` and create it again.`
      );
    },
  };
}

function wrongImage(actual: unknown, image: string): string {
  return `uses the image \`${actual}\`, not \`${image}\`.`;
}

function isFailing(pod: ObjectSnapshot): boolean {
  const status = fieldOf(pod, 'status.containerStatuses.0') as ContainerStatus | undefined;
  const reason = status?.state?.waiting?.reason ?? '';
  // Check the restart count too, because a crashing container runs briefly between back-offs.
  return /Image|CrashLoop/.test(reason) || (status?.restartCount ?? 0) > 1;
}

function hasValue(object: ObjectSnapshot, path: string, value: unknown): boolean {
  return JSON.stringify(fieldOf(object, path)) === JSON.stringify(value);
}

/** Reads a field by its dotted path, such as `spec.containers.0.image`. */
export function fieldOf(object: ObjectSnapshot, path: string): unknown {
  let value: unknown = object;
  for (const name of path.split('.'))
    value = (value as Record<string, unknown> | undefined)?.[name];
  return value;
}
