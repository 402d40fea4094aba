import type { ConfigDraft, InstanceSettings } from './configuration.ts';
import type { Diagnostics } from './diagnostics.ts';
import { NumberParser } from './numbers.ts';

/** Every simulated host has exactly these interfaces. */
const interfaces = new Set(['lo', 'eth0']);

/** The `virtual_ipaddress` options that take a value. */
const valued = new Set(['scope', 'broadcast', 'brd', 'label', 'peer', 'preferred_lft']);
const plain = new Set(['home', '-nodad', 'mngtmpaddr', 'noprefixroute', 'autojoin', 'no_track']);

export function isAddress(text: string): boolean {
  const parts = text.split('.');
  return parts.length === 4 && parts.every((part) => /^\d{1,3}$/.test(part) && Number(part) < 256);
}

/**
 * Returns whether the network interface exists. If it doesn't, this also sets
 * `draft.namesMissingInterface`, which makes validation fail later.
 */
export function checkInterface(draft: ConfigDraft, name: string): boolean {
  if (interfaces.has(name)) return true;
  draft.namesMissingInterface = true;
  return false;
}

/**
 * Parses a line of `virtual_ipaddress`. IPv6 isn't supported, and labels and scopes have no effect.
 *
 * @see keepalived 2.2.7 keepalived/vrrp/vrrp_ipaddress.c `parse_ipaddress`, `alloc_ipaddress`
 */
export function parseAddressLine(
  draft: ConfigDraft,
  instance: InstanceSettings,
  words: readonly string[],
  diagnostics: Diagnostics,
): void {
  const whole = words[0]!;
  const [address = '', length] = whole.split('/');
  let prefixLength = 32;
  if (length !== undefined) {
    const value = new NumberParser(diagnostics).unsigned(length, 0, 32);
    if (value === undefined) {
      diagnostics.report(`Invalid address prefix len ${length} for address ${whole} - using 32`);
    }
    prefixLength = value ?? 32;
  }
  if (!isAddress(address)) {
    const isIPv6 = /^[\da-f]*:[\da-f]*:[\da-f:]*$/i.test(address);
    const invalid = `VRRP parsed invalid IP ${whole}. skipping IP...`;
    diagnostics.report(isIPv6 ? `This lab does not model IPv6: skipping ${whole}` : invalid);
    return;
  }
  for (let at = 1; at < words.length; at++) {
    const word = words[at]!;
    if (word === 'dev') {
      const name = diagnostics.word(words, ++at);
      if (checkInterface(draft, name)) continue;
      diagnostics.report(`WARNING - interface ${name} for ip address ${whole} doesn't exist`);
      return;
    }
    if (valued.has(word)) at++;
    if (valued.has(word) || plain.has(word)) diagnostics.reportIgnored(`an address's ${word}`);
    else diagnostics.report(`Unknown configuration entry '${word}' for ip address - ignoring`);
  }
  instance.addresses.push({ address, prefixLength });
}
