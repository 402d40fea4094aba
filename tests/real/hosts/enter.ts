/** Keeps root on a host from changing the machine's clock or kernel by accident. */
export const UNPRIVILEGED = 'setpriv --bounding-set -sys_time,-sys_module,-sys_rawio,-syslog';

const ENVIRONMENT = [
  'HOME=/root',
  'USER=root',
  'SHELL=/bin/bash',
  'TERM=xterm',
  'PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin',
];

/** The arguments with which `nsenter` runs a command on the host whose systemd has this PID. */
export function enter(pid: number, ...command: string[]): string[] {
  const namespaces = ['--mount', '--uts', '--ipc', '--net', '--pid', '--cgroup'];
  const environment = ['env', '-i', '-C', '/root', ...ENVIRONMENT];
  return [`--target=${pid}`, ...namespaces, ...environment, ...UNPRIVILEGED.split(' '), ...command];
}
