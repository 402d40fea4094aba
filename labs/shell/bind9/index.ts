/**
 * `nslookup` and `dig`, from Debian's bind9-dnsutils package.
 *
 * Both query DNS servers directly, so they ignore /etc/hosts. They share `query.ts`, which tries
 * each server in turn, up to three times.
 *
 * Not modelled: `host`, nslookup's interactive mode, TCP and zone transfers. dig has only the
 * options commonly used against a cluster, such as `+short`, `+search`, `+noall`, `+answer`, `-x`,
 * `-t` and `-p`.
 *
 * Source: BIND 9.18 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { dig } from './dig.ts';
import { nslookup } from './nslookup.ts';

export const bindPrograms: ReadonlyMap<string, Program> = new Map([
  ['/usr/bin/dig', dig],
  ['/usr/bin/nslookup', nslookup],
]);
