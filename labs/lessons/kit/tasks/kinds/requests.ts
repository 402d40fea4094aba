/* A request: this host connected to that address, with that outcome, using any client. */
import type { Pod, Service } from '../../../../cluster/api/index.ts';
import type { MachineSnapshot } from '../../../../observers/scene-shape.ts';
import { matches } from '../../checks/programs.ts';
import type { LabView, ProgramRun } from '../../definition/lesson.ts';
import { miss, otherTarget, type Miss, type RunCheck } from '../check.ts';
import { EXIT_FIRST, isInSshSession } from '../ssh-session.ts';
import { describeHosts, isAmong, namesOf, type Hosts } from './hosts.ts';
import { describeTarget, findObjects, parseTarget } from './object-target.ts';

export interface Address {
  /** Such as “the Service `shop`”. */
  readonly what: string;
  /** How many times the program asked for it. */
  readonly countIn: (program: ProgramRun, view: LabView) => number;
  /** The same on any host, so that the right port on the wrong one is known for what it is. */
  readonly elsewhere?: Address;
}

export interface Request {
  /** Hosts, or a pod as `pods/NAME`. Default: anywhere */
  readonly from?: Hosts;
  readonly to: Address;
  /** `either` is for a task that only asks to find out. Default: `answered` */
  readonly outcome?: 'answered' | 'fails' | 'either';
  /** The line for the other outcome. Say why, and advise a retry only if it can succeed. */
  readonly otherwise?: string;
  readonly count?: number;
}

const CLIENT = /(curl|wget|nc|ncat|netcat|telnet) /;

export function request({ count = 1, from, otherwise, outcome, to }: Request): RunCheck {
  return {
    target: { kind: 'request', hosts: namesOf(from) },
    isReadOnly: true,
    count,
    countIn: (program, view) => Math.max(1, to.countIn(program, view)),
    judgeRun(program, view) {
      if (matches(program, /ping /)) return miss('`ping` doesn’t connect to a port. Use `curl`.');
      if (!matches(program, CLIENT)) return undefined;
      const isRight = outcome === 'either' || (program.code === 0) === (outcome !== 'fails');
      const blame = ({ why }: Miss): Miss => (isRight ? otherTarget(why) : miss(why));
      if (to.countIn(program, view) === 0) {
        const went = describeDestination(program, view);
        const why = `That ${went ? `went to ${went}, not` : 'didn’t get as far as'} ${to.what}.`;
        return to.elsewhere?.countIn(program, view) ? blame(miss(why)) : miss(why);
      }
      const elsewhere = from === undefined ? undefined : findOtherPlace(program, from, view);
      if (elsewhere) return blame(elsewhere);
      if (isRight) return 'done';
      return miss(
        otherwise ?? (outcome === 'fails' ? 'That got a response.' : 'That request failed.'),
      );
    },
  };
}

/** Returns a miss unless the program ran on one of these hosts, or in this pod. */
export function findOtherPlace(program: ProgramRun, place: Hosts, view: LabView): Miss | undefined {
  const { isInPod, machine, podAddress, scene } = program;
  const here = isInPod ? 'in a pod' : `on \`${machine}\``;
  if (typeof place === 'string' && place.includes('pods/')) {
    const target = parseTarget(place);
    const pods = findObjects(view, target) as unknown as Pod[];
    if (isInPod && pods.some(({ status }) => status?.podIP === podAddress)) return undefined;
    const there = describeTarget(target);
    return miss(
      `That ran ${isInPod ? 'in another pod' : here}. Run it in ${there}, with \`kubectl exec\`.`,
    );
  }
  const host = scene.machines.find(({ name }) => name === machine);
  const isRight = host ? isAmong(host, place) : namesOf(place).includes(machine);
  if (isRight && !isInPod) return undefined;
  if (isInSshSession(program, view)) {
    return miss(`That ran ${here}. ${EXIT_FIRST}, then run it on ${describeHosts(place, 'or')}.`);
  }
  const how = namesOf(place).includes('workstation') ? 'without' : 'with';
  return miss(`That ran ${here}. Run it on ${describeHosts(place, 'or')}, ${how} \`ssh\`.`);
}

function describeDestination(program: ProgramRun, { scene }: LabView): string | undefined {
  const { address, port } = program.destinations?.findLast((one) => one.port !== 53) ?? {};
  const host = scene.machines.find((one) => one.address === address);
  return address && `\`${host?.name ?? address}:${port}\``;
}

function countDestinations(program: ProgramRun, isWanted: (ip: string, port: number) => boolean) {
  return (program.destinations ?? []).filter(({ address, port }) => isWanted(address, port)).length;
}

function findService(view: LabView, name: string): Service | undefined {
  return findObjects(view, parseTarget(`services/${name}`))[0] as Service | undefined;
}

/** The cluster IP of a Service in `default`, whether the reader typed it or its DNS name. */
export function toService(name: string): Address {
  return {
    what: `the cluster IP of the Service \`${name}\``,
    countIn(program, view) {
      const { clusterIP, ports = [] } = findService(view, name)?.spec ?? {};
      return countDestinations(
        program,
        (ip, to) => ip === clusterIP && ports.some(({ port }) => port === to),
      );
    },
  };
}

/** A port of a host. Without `hosts`, any of them will do. */
export function toHost(
  hosts: Hosts | undefined,
  port: number | ((view: LabView) => readonly (number | undefined)[]),
  what = `port ${String(port)}`,
): Address {
  return {
    what: hosts === undefined ? what : `${what} on ${describeHosts(hosts, 'or')}`,
    countIn(program, view) {
      const ports = typeof port === 'number' ? [port] : port(view);
      const isAt = ({ address, name }: MachineSnapshot, ip: string): boolean =>
        ip === address || (ip === '127.0.0.1' && name === program.machine);
      const own = view.scene.machines.filter((host) => hosts === undefined || isAmong(host, hosts));
      return countDestinations(
        program,
        (ip, to) => ports.includes(to) && own.some((host) => isAt(host, ip)),
      );
    },
    ...(hosts !== undefined && { elsewhere: toHost(undefined, port, what) }),
  };
}

export function toNodePort(service: string, hosts?: Hosts): Address {
  const ports = (view: LabView) =>
    findService(view, service)?.spec.ports?.map(({ nodePort }) => nodePort) ?? [];
  return toHost(hosts, ports, `the node port of \`${service}\``);
}

/** The IP of one of these pods, such as `pods/shop-*`, that `isWanted` accepts. */
export function toPod(
  pods: string,
  what: string,
  isWanted: (pod: Pod, view: LabView) => boolean = () => true,
): Address {
  return {
    what,
    countIn(program, view) {
      const own = (findObjects(view, parseTarget(pods)) as unknown as Pod[]).filter((pod) =>
        isWanted(pod, view),
      );
      return countDestinations(program, (ip) => own.some(({ status }) => status?.podIP === ip));
    },
  };
}

/** An address as the reader typed it, for a name that may not resolve. */
export function toUrl(pattern: RegExp, what: string): Address {
  return { what, countIn: ({ command }) => Number(pattern.test(command)) };
}
