import type { Process, Program, Task } from '../../cluster/kernel/index.ts';
import { changeAddress, formatAddresses } from './address.ts';
import { interfacesOf } from './interfaces.ts';
import { formatLinks } from './link.ts';
import { formatNeighbour, neighboursOf } from './neighbour.ts';
import { formatRoute, routesOf } from './route.ts';

/** iproute2's exit codes for a bad argument, an unknown command or option, and a kernel error. */
const WRONG = 1;
const WRONG_COMMAND = 255;
export const EXIT_REFUSED = 2;

const objects = ['address', 'link', 'neighbour', 'route', 'rule', 'netns', 'maddress'] as const;
type IpObject = (typeof objects)[number];

/** The output options, which come before the object name. */
export interface IpStyle {
  readonly isBrief: boolean;
  readonly isOneLine: boolean;
}

/** Objects of the real program that the lab lacks. Source: `ip help` */
const OTHER_OBJECTS = `addrlabel fou help ila ioam l2tp macsec monitor mptcp mroute mrule netconf
  nexthop ntable ntbl sr stats tap tcp_metrics tcpmetrics token tunl tunnel tuntap vrf xfrm`;

/** Every option, in the order that decides what an abbreviation means. Source: iproute2 ip/ip.c */
const OPTIONS = `loops family 4 6 0 M B human-readable iec stats statistics details resolve oneline
  timestamp tshort Version force batch brief json pretty rcvbuf color help netns Numeric all echo`;

/** What `show` accepts besides a device's name, and doesn't support here. */
const FILTER = new RegExp(
  '^(down|group|label|master|nomaster|nud|proto|proxy|scope|type|unused|vrf|' +
    '-?(dadfailed|deprecated|dynamic|permanent|primary|secondary|temporary|tentative))$',
);

function expand(abbreviation: string, names: string): string | undefined {
  return abbreviation === '' ? '' : names.split(/\s+/).find((one) => one.startsWith(abbreviation));
}

export const ip: Program = function* (process, argv) {
  const words = argv.slice(1);
  const style = { isBrief: false, isOneLine: false };
  while (words[0]?.startsWith('-')) {
    const word = words.shift()!;
    const option = expand(word.replace(/^--?|(?<=-c\w*)=(always|auto|never)$/g, ''), OPTIONS);
    if (option === 'brief') style.isBrief = true;
    else if (option === 'oneline') style.isOneLine = true;
    else if (option === 'stats' || option === 'statistics' || option === 'details') {
      const missing = option === 'details' ? option : 'counters';
      yield* process.warn(`ip: ${missing} are not modelled in this lab\n`);
    } else if (option !== '4' && option !== 'color') {
      yield* process.warn(
        option
          ? `ip: "${word}" is not modelled in this lab\n`
          : `Option "${word}" is unknown, try "ip -help".\n`,
      );
      return WRONG_COMMAND;
    }
  }
  const [name = 'help', ...rest] = words;
  const object = objects.find((one) => one.startsWith(name.replace(/^neighbor$/, 'neighbour')));
  if (object === undefined) {
    yield* process.warn(
      expand(name, OTHER_OBJECTS)
        ? `ip: "ip ${name}" is not modelled in this lab\n`
        : `Object "${name}" is unknown, try "ip help".\n`,
    );
    return WRONG;
  }
  return yield* runObject(process, object, rest, style);
};

function* runObject(
  process: Process,
  object: IpObject,
  [command = 'show', ...words]: readonly string[],
  style: IpStyle,
): Task<number> {
  const isShow = ['show', 'list', 'lst'].some((one) => one.startsWith(command));
  if (object === 'address' && (command === 'add' || /^d(el(ete)?)?$/.test(command))) {
    return yield* changeAddress(process, command === 'add', words);
  }
  if (!isShow || !['address', 'link', 'neighbour', 'route'].includes(object)) {
    yield* process.warn(`ip: "ip ${object} ${command}" is not modelled in this lab\n`);
    return WRONG_COMMAND;
  }
  if (object === 'route') return yield* showRoutes(process, words);
  const filter = words.find((word) => FILTER.test(word) || (word === 'to' && object === 'address'));
  if (filter) yield* process.warn(`ip: the filter "${filter}" is not modelled in this lab\n`);
  if (object === 'neighbour') return yield* showNeighbours(process, words, style);
  const name = words.find((word) => word !== 'dev' && word !== 'up');
  const shown = interfacesOf(process.netns).filter(
    (one) => name === undefined || one.name === name,
  );
  if (shown.length === 0) {
    if (name !== filter) yield* process.warn(`Device "${name}" does not exist.\n`);
    return WRONG;
  }
  const format = object === 'address' ? formatAddresses : formatLinks;
  yield* process.print(format(shown, style));
  return 0;
}

/** Supports the filters `dev NAME` and an address, with or without `to`. */
function* showNeighbours(
  process: Process,
  words: readonly string[],
  { isBrief }: IpStyle,
): Task<number> {
  const { netns } = process;
  const device = words.includes('dev') ? words[words.indexOf('dev') + 1] : undefined;
  const to = words.find((word) => /^\d/.test(word));
  if (device !== undefined && interfacesOf(netns).every(({ name }) => name !== device)) {
    yield* process.warn(`Cannot find device "${device}"\n`);
    return WRONG;
  }
  const all = device === 'lo' ? [] : neighboursOf(netns);
  const shown = all.filter(({ address }) => to === undefined || address === to);
  const lines = shown.map((one) => formatNeighbour(one, { isBrief, hasDevice: !device }));
  yield* process.print(lines.join(''));
  return 0;
}

/** Supports the filters `dev NAME` and a destination, such as `default`. */
function* showRoutes(process: Process, words: readonly string[]): Task<number> {
  const { netns } = process;
  const rest = [...words];
  const device = rest.includes('dev') ? rest.splice(rest.indexOf('dev'), 2)[1] : undefined;
  if (!/^(default|[\d./]*)$/.test(rest.join(' '))) {
    yield* process.warn(`ip: "ip route show ${rest.join(' ')}" is not modelled in this lab\n`);
    return WRONG_COMMAND;
  }
  if (device !== undefined && interfacesOf(netns).every(({ name }) => name !== device)) {
    yield* process.warn(`Cannot find device "${device}"\n`);
    return WRONG;
  }
  const shown = routesOf(netns).filter(
    (route) => route.device === (device ?? route.device) && route.to === (rest[0] ?? route.to),
  );
  yield* process.print(shown.map((route) => formatRoute(route, !device)).join(''));
  return 0;
}
