import type { Program } from '../kernel/index.ts';
import { processEnvironmentOf, type Image, type ProgramTable } from '../machine/index.ts';
import { nslookup } from './busybox-nslookup.ts';
import { oldNslookup } from './busybox-old-nslookup.ts';
import { makePs } from './busybox-ps.ts';
import {
  unsupportedPrograms,
  commonProgramNames,
  machineProgram,
  machinePrograms,
} from './machine-programs.ts';
import { wget } from './wget.ts';

const applets: ProgramTable = new Map<string, Program>([
  ...machinePrograms('/bin', [
    ...commonProgramNames,
    'chroot',
    'free',
    'killall',
    'less',
    'nc',
    'ping',
    'pgrep',
    'pidof',
    'pkill',
    'uptime',
    'vi',
    'watch',
  ]),
  ...unsupportedPrograms('/bin', [
    ...['arp', 'arping', 'httpd', 'ifconfig', 'ip', 'netstat', 'route', 'telnet', 'traceroute'],
    ...['dmesg', 'hexdump', 'lsof', 'more', 'mount', 'su', 'sysctl', 'top', 'umount', 'unzip'],
  ]),
  ['/bin/ps', makePs(machineProgram('ps'))],
  ['/bin/wget', wget],
]);

/** `busybox NAME ARGS` runs the applet NAME. See busybox libbb/appletlib.c. */
function makeMulticall(version: string): Program {
  return function* (process, argv, env) {
    const [, name, ...rest] = argv;
    if (name === undefined) {
      yield* process.print(
        `BusyBox v${version} multi-call binary.\n\nUsage: busybox [function [args]]\n`,
      );
      return 0;
    }
    const found = processEnvironmentOf(process).findProgram(`/bin/${name}`, '/');
    if (found !== undefined) return yield* found.program(process, [name, ...rest], env);
    yield* process.warn(`${name}: applet not found\n`);
    return 127;
  };
}

/**
 * The image docker.io/library/busybox: a shell and basic Linux utilities. Like the real image, it
 * has no entrypoint and runs `sh` by default.
 */
export function makeBusybox(version: string): Image {
  const isOld = Number(version.split('.')[1]) <= 28;
  return {
    programs: new Map([
      ...applets,
      ['/bin/nslookup', isOld ? oldNslookup : nslookup],
      ['/bin/busybox', makeMulticall(version)],
    ]),
    files: {
      '/etc/passwd':
        'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/home:/bin/false\n',
      '/etc/group': 'root:x:0:\nnobody:x:65534:\n',
    },
    size: 2_223_685,
    entrypoint: [],
    command: ['sh'],
  };
}
