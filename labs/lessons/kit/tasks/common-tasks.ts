/* Tasks, with their checks, that several labs have. A lab adds the `id`. */
import { typed } from '../checklists/steps.ts';
import type { StateCheck } from './check.ts';
import type { Task } from './declare.ts';
import { component, power } from './kinds/hosts.ts';
import { deployment } from './kinds/objects.ts';

type Common = Omit<Task, 'id'>;

/** Powers hosts off or on in the diagram. */
export function powerTask(state: 'off' | 'on', hosts: readonly string[], text: string): Common {
  const again = hosts.length > 1 ? ` Do the same for \`${hosts[1]}\`.` : '';
  return {
    text,
    hint:
      `Turn ${state} the switch on \`${hosts[0]}\` in the diagram, ` +
      `or select its name and choose “Power ${state}”.${again}`,
    select: hosts.join(' '),
    solution: [
      ...hosts.map((machine) => ({ kind: `power-${state}` as const, machine })),
      'sleep 30',
    ],
    check: power(state, hosts),
  };
}

/** Stops or starts a component in the diagram. */
export function serviceTask(
  kind: 'stop' | 'start',
  machine: string,
  unit: string,
  text: string,
): Common {
  const [button, seconds] = kind === 'stop' ? ['Stop', 10] : ['Start', 30];
  return {
    text,
    hint: `Select \`${unit}\` on \`${machine}\` in the diagram, then choose “${button} ${unit}”.`,
    select: `${machine}/${unit}`,
    solution: [{ kind, machine, unit }, `sleep ${seconds}`],
    check: component(unit, kind === 'stop' ? 'stopped' : 'running', machine),
  };
}

/** Stops or starts a static pod on `cp-1`, by moving its manifest. */
export function manifestTask(kind: 'stop' | 'start', pod: string, text: string): Common {
  const folders = ['/etc/kubernetes/manifests/', '/root/'];
  const [from, to] = kind === 'stop' ? folders : folders.toReversed();
  return {
    text,
    hint: `On \`cp-1\`, move \`${pod}.yaml\` from \`${from}\` to \`${to}\`.`,
    ...typed(`ssh cp-1 mv ${from}${pod}.yaml ${to}`, kind === 'stop' ? 10 : 40),
    ...(kind === 'start' && { waitSeconds: 20 }),
    check: component(pod, kind === 'stop' ? 'stopped' : 'running', 'cp-1'),
  };
}

export function deploymentTask(
  name: string,
  image: string,
  replicas: number,
  text: string,
): Common {
  return {
    text,
    hint: 'Use `kubectl create deployment`, with `--image` and `--replicas`.',
    ...typed(`kubectl create deployment ${name} --image=${image} --replicas=${replicas}`, 5),
    check: deployment(name, { image, replicas }),
  };
}

/** Only takes time. */
export function waitTask(text: string, seconds: number, hint: string, check: StateCheck): Common {
  return { text, hint, waitSeconds: seconds, solution: [`sleep ${seconds}`], check };
}
