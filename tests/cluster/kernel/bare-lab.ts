import {
  Host,
  Kernel,
  NullStream,
  type Process,
  type Stream,
  type Task,
} from '../../../labs/cluster/kernel/index.ts';

/** Creates bare kernel hosts, with no systemd, files or shell. */
export function makeHosts(count: number, seed = 'test') {
  const kernel = new Kernel(seed);
  const hosts = Array.from({ length: count }, (_, at) => {
    const host = new Host(kernel, `h${at + 1}`, [`10.0.0.${at + 1}`]);
    host.powerOn();
    return host;
  });
  return { kernel, hosts: hosts as [Host, Host, ...Host[]] };
}

/** Runs `body` as a process that exits with 0 when it returns. */
export function spawn(
  host: Host,
  body: (process: Process) => Task<unknown>,
  streams: readonly Stream[] = [new NullStream(), new NullStream(), new NullStream()],
): Process {
  return host.spawn({
    program: function* (process) {
      yield* body(process);
      return 0;
    },
    argv: ['test'],
    streams,
  });
}
