/**
 * `socat`, for talking to a Unix socket such as HAProxy's admin socket:
 *
 *     echo "show stat" | socat stdio /run/haproxy/admin.sock
 *
 * It sends only one line from stdin and prints the response, because the lab's servers close a Unix
 * socket connection after one response anyway.
 *
 * Not modelled: options, and addresses other than `stdio` and a socket path.
 *
 * Source: socat 1.7.4.4 on Debian 12
 */
import type { Program } from '../../cluster/kernel/index.ts';
import { socat } from './socat.ts';

export const socatPrograms: ReadonlyMap<string, Program> = new Map([['/usr/bin/socat', socat]]);
