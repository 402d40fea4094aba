/**
 * Placeholders: what a container runs instead of an image that the lab doesn't have, once the
 * reader has typed `placeholders on`. Kubernetes has nothing like this.
 *
 * plan.ts reads from the pod what the real image would be expected to do, and program.ts does just
 * that: it listens on the ports, or exits successfully. Network probes really reach it, so they
 * fail when the network does. Exec probes and hooks pass without running.
 */
import type { Container, Pod } from '../../api/index.ts';
import { machineOf, type Image } from '../../machine/index.ts';
import type { Program } from '../../kernel/index.ts';
import { planPlaceholder } from './plan.ts';
import { makeProgram } from './program.ts';

const PATH = '/lab-placeholder';

/** Enough to look at the container's environment, volumes and network with `kubectl exec`. */
const tools = [
  ...['sh', 'bash', 'cat', 'curl', 'date', 'df', 'echo', 'env', 'find', 'getent', 'grep', 'head'],
  ...['hostname', 'id', 'kill', 'ls', 'mkdir', 'nc', 'nslookup', 'ping', 'printenv', 'ps', 'rm'],
  ...['sleep', 'tail', 'touch', 'wget'],
].map((name): [string, Program] => [
  `/bin/${name}`,
  (process, argv, env) => machineOf(process).findProgram(name, '/')!.program(process, argv, env),
]);

export function makePlaceholder(pod: Pod, container: Container): Image {
  return {
    programs: new Map([...tools, [PATH, makeProgram(planPlaceholder(pod, container))]]),
    files: {},
    size: 0,
    entrypoint: [PATH],
    command: [],
  };
}
