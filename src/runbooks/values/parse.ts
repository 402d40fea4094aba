/*
 * Reads what an operator typed or pasted into a field. Each parser returns the value in the form
 * that the blocks need, and accepts only characters that mean nothing to a shell, sed or SSH.
 */
import { parseUrl } from '../../ui/parse-url.ts';

/** Its message is shown beside the field. */
export class WrongValue extends Error {}

export interface Member {
  readonly name: string;
  readonly peerUrl: string;
}

const NAME = /^[a-z\d](?:[\w.-]*[a-z\d])?$/i;
const URL_PARTS = /^https?:\/\/(\[[^\]]*\]|[^:/]*):(\d{1,5})$/;
const MEMBER_FLAGS = ['-', '\\', '--name', '--initial-advertise-peer-urls'];
const JOIN_COMMAND = /^kubeadm join [\w.:[\]-]+:\d+(?: [\w.:=/,-]+)+$/;
const QUOTED_LENGTH_MAX = 40;
/** The first that pkgs.k8s.io has packages for. */
const MINOR_VERSION_MIN = 24;

export function parseName(text: string): string {
  if (NAME.test(text)) return text;
  refuseOthers(text, /[\w.-]/, 'A name');
  throw new WrongValue('A name starts and ends with a letter or a digit.');
}

export function parseNames(text: string): string {
  return splitList(text).map(parseName).join();
}

export function parsePath(text: string): string {
  if (/\s\//.test(text)) throw new WrongValue('Enter only one path.');
  refuseOthers(text, /[\w./@:+-]/, 'A path on this page');
  const path = text.replace(/\/+$/, '');
  if (!path.startsWith('/')) throw new WrongValue('Enter the whole path, starting with a slash.');
  return path;
}

export function parseDataDirectory(text: string): string {
  return parsePath(text.replace(/^--data-dir[= ]/, ''));
}

export function parsePatches(text: string): string {
  return text.toLowerCase() === 'none' ? 'none' : parsePath(text);
}

export function parseVersion(text: string): string {
  const version = /^(?:Server Version: )?v?(1\.\d+\.\d+)$/.exec(text)?.[1];
  if (version === undefined) throw new WrongValue('A version has three numbers, as in 1.Y.Z.');
  const [, minor = '', patch = ''] = version.split('.');
  if (Number(minor) < MINOR_VERSION_MIN || minor.length > 2 || !/^[1-9]?\d$/.test(patch)) {
    throw new WrongValue(`Kubernetes has no packages for ${quote(version)}. Check its digits.`);
  }
  return version;
}

export function parseBump(text: string): string {
  if (/^[1-9]\d{9,11}$/.test(text)) return text;
  throw new WrongValue('Enter a number of 10 to 12 digits, without separators.');
}

/** IPv6 addresses get the brackets that a URL needs. */
export function parseAddresses(text: string): string {
  const addresses = splitList(text).map((word) => {
    const host = word.includes(':') && !word.startsWith('[') ? `[${word}]` : word;
    if (isIpAddress(host)) return host;
    throw new WrongValue(`${quote(word)} isn’t an IP address.`);
  });
  return addresses.join();
}

/** Takes each name with its peer URL, in either order, as in etcd's flags or in `NAME=URL`. */
export function parseMembers(text: string): string {
  const words = text.split(/[\s,=]+/).filter((word) => word && !MEMBER_FLAGS.includes(word));
  const members: Member[] = [];
  do {
    members.push(parseMember(words.splice(0, 2)));
  } while (words.length > 0);
  const parts = members.flatMap(({ name, peerUrl }) => [name, peerUrl]);
  const repeated = parts.find((part, at) => parts.indexOf(part) !== at);
  if (repeated !== undefined) throw new WrongValue(`${quote(repeated)} is listed twice.`);
  return members.map(({ name, peerUrl }) => `${name}=${peerUrl}`).join();
}

/** The text may be all that `etcdctl member add` printed. */
export function parseInitialCluster(text: string): string {
  return parseMembers(/ETCD_INITIAL_CLUSTER="?([^"]*)/.exec(text)?.[1] ?? text);
}

/** The errors quote nothing, because the text has a token in it. */
export function parseJoinCommand(text: string): string {
  const command = text.replaceAll(/\s+(?:\\\s+)*/g, ' ').replace(/^sudo /, '');
  if (!JOIN_COMMAND.test(command)) {
    throw new WrongValue('Paste only the command, from “kubeadm join” on, without quotes.');
  }
  const missing = ['--token', '--discovery-token-ca-cert-hash'].find(
    (flag) => !command.includes(` ${flag}`),
  );
  if (missing !== undefined) throw new WrongValue(`The command is cut short: it lacks ${missing}.`);
  if (/(?:sha256:|--certificate-key[= ])(?![\da-f]{64}\b)/.test(command)) {
    throw new WrongValue('The command is cut short: its hash and key have 64 digits each.');
  }
  return command;
}

/** @param list as `parseMembers` returns it */
export function splitMembers(list = ''): Member[] {
  return splitList(list).map((entry) => {
    const [name = '', peerUrl = ''] = entry.split('=');
    return { name, peerUrl };
  });
}

export function quote(text: string): string {
  return `“${text.length > QUOTED_LENGTH_MAX ? `${text.slice(0, QUOTED_LENGTH_MAX)}…` : text}”`;
}

function parseMember(words: readonly string[]): Member {
  const peerUrl = words.find((word) => word.includes('://'));
  const name = words.find((word) => !word.includes('://'));
  if (name === undefined || peerUrl === undefined) {
    const lacking = name === undefined ? 'name' : 'peer URL';
    throw new WrongValue(`${quote(words[0] ?? '')} has no ${lacking}. Use NAME=https://IP:2380.`);
  }
  const [, host = '', port = ''] = URL_PARTS.exec(peerUrl) ?? [];
  // `IP` is the placeholder in the field's example.
  const isHostname = NAME.test(host) && /[a-z]/i.test(host) && host !== 'IP';
  if (!(isHostname || isIpAddress(host)) || Number(port) > 65_535) {
    const advice = 'Use https://IP:2380, with your own address, in brackets if it’s IPv6.';
    throw new WrongValue(`${quote(peerUrl)} isn’t a peer URL. ${advice}`);
  }
  if (port === '2379') {
    throw new WrongValue(`${quote(peerUrl)} is a client URL. A peer URL usually ends in 2380.`);
  }
  return { name: parseName(name), peerUrl };
}

/** The URL parser checks the ranges, and would rewrite an IPv4 address that isn't in full. */
function isIpAddress(host: string): boolean {
  if (!/^(?:[\d.]+|\[[\da-f:.]+\])$/i.test(host)) return false;
  const url = parseUrl(`http://${host}`);
  return url !== undefined && (host.startsWith('[') || url.hostname === host);
}

function splitList(text: string): string[] {
  return text.split(/[\s,]+/).filter(Boolean);
}

function refuseOthers(text: string, allowed: RegExp, subject: string): void {
  const other = Array.from(text).find((character) => !allowed.test(character));
  if (other === undefined) return;
  const code = other.codePointAt(0)!.toString(16).toUpperCase().padStart(4, '0');
  const visible = /\p{C}/u.test(other) ? `the invisible character U+${code}` : quote(other);
  throw new WrongValue(`${subject} can’t contain ${/\s/.test(other) ? 'a space' : visible}.`);
}
