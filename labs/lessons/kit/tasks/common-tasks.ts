/* Tasks, with their checks, that several labs have. A lab adds the `id`. */
import { powerTask as powerText, typed } from '../checklists/steps.ts';
import * as text from '../checklists/task-text.ts';
import type { StateCheck } from './check.ts';
import type { Task } from './declare.ts';
import { component, power } from './kinds/hosts.ts';
import { deployment } from './kinds/objects.ts';

type Common = Omit<Task, 'id'>;

/** Powers hosts off or on in the diagram. */
export function powerTask(state: 'off' | 'on', hosts: readonly string[], goal: string): Common {
  return { ...powerText(state, hosts, goal), check: power(state, hosts) };
}

/** Stops or starts a component in the diagram. */
export function serviceTask(
  kind: 'stop' | 'start',
  host: string,
  name: string,
  goal: string,
): Common {
  const check = component(name, kind === 'stop' ? 'stopped' : 'running', host);
  return { ...text.serviceTask(kind, host, name, goal), check };
}

/** Stops or starts a static pod on `cp-1`, by moving its manifest. */
export function manifestTask(kind: 'stop' | 'start', pod: string, goal: string): Common {
  const check = component(pod, kind === 'stop' ? 'stopped' : 'running', 'cp-1');
  return { ...text.manifestTask(kind, pod, goal), check };
}

export function deploymentTask(
  name: string,
  image: string,
  replicas: number,
  goal: string,
): Common {
  return {
    text: goal,
    hint: 'Use `kubectl create deployment`, with `--image` and `--replicas`.',
    ...typed(`kubectl create deployment ${name} --image=${image} --replicas=${replicas}`, 5),
    check: deployment(name, { image, replicas }),
  };
}

/** Only takes time. */
export function waitTask(goal: string, seconds: number, hint: string, check: StateCheck): Common {
  return { ...text.waitTask(goal, seconds, hint), check };
}
