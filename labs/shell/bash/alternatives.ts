/*
 * Suggests alternatives to common programs that the lab doesn't have, much as Debian's
 * command-not-found handler suggests a package.
 */
import type { Process } from '../../cluster/kernel/index.ts';
import { containerOf } from '../../cluster/machine/index.ts';

const EDIT = 'To edit a file, use nano.';
const FIREWALL = 'To see the firewall rules, use iptables -S.';
const COPY = 'To copy a file, use scp.';
const SSH_KEYS = 'ssh and scp work between all hosts as root, without keys.';
const NO_SWAP = 'Its hosts have no swap.';
const CONTAINERS = 'To inspect containers, use crictl.';
const SOCKETS = 'To list sockets, use ss.';
const CONNECTION = 'To test a connection, use curl or nc.';
const DISK_LOAD = 'To find what uses the disk, use ps and df.';

const instead: ReadonlyMap<string, string> = new Map([
  ['ctr', CONTAINERS],
  ['emacs', EDIT],
  ['ifconfig', 'To list interfaces, use ip addr.'],
  ['iostat', DISK_LOAD],
  ['iotop', DISK_LOAD],
  ['md5sum', 'To compare files, use sha256sum.'],
  ['lsof', SOCKETS],
  ['minikube', 'In place of $(minikube ip), use the name of a node, such as worker-1.'],
  ['more', 'To page through text, use less.'],
  ['nerdctl', CONTAINERS],
  ['netstat', SOCKETS],
  ['nft', FIREWALL],
  ['pager', 'To page through text, use less.'],
  ['rsync', COPY],
  ['sftp', COPY],
  ['ssh-add', SSH_KEYS],
  ['ssh-agent', SSH_KEYS],
  ['swapoff', NO_SWAP],
  ['swapon', NO_SWAP],
  ['tcpdump', CONNECTION],
  ['telnet', CONNECTION],
  ['top', 'To list processes, use ps.'],
  ['traceroute', CONNECTION],
  ['tree', 'To list the files under a directory, use find.'],
  ['truncate', 'To empty a file, use : > FILE.'],
  ['ufw', FIREWALL],
]);

/**
 * Programs that real nodes often have but the lab lacks. They get an explanation, because a
 * plain "command not found" would suggest that the node is broken.
 */
const absent = `apt-key arch b2sum base32 basenc blkid chgrp chrt cksum cmp comm conntrack
  crontab csplit dd dmesg dpkg-query expand factor fgrep findmnt fio flock fmt fold getconf
  groupadd groups gunzip gzip helm hostnamectl ionice ip6tables iptables-restore ipvsadm join
  last ldd link ln locale logger logname lsblk lscpu lsmod lsns mkfifo mknod mktemp modprobe
  mount mountpoint nice nohup nproc nsenter numfmt od passwd paste perl pr renice rev runc
  setsid sha1sum sha224sum sha384sum sha512sum shred shuf split stdbuf stty su sum sync sysctl
  systemd-analyze systemd-run taskset timedatectl tput tsort umount unexpand unlink unshare
  useradd users vmstat whereis who yq zcat zgrep`.split(/\s+/);

/** Programs that the lab's hosts have, and that its images lack although most real images don't. */
const NO_PACKAGES = "Containers can't install packages.";
const hostOnly: ReadonlyMap<string, string> = new Map([
  ...['apt', 'apt-cache', 'apt-get', 'apt-mark', 'dpkg'].map(
    (name) => [name, NO_PACKAGES] as const,
  ),
  ['chroot', 'Use the busybox image, which has it.'],
  ['fallocate', 'To fill a file, use head -c.'],
]);

/** Returns a hint to print after "command not found", if there is one. */
export function suggestAlternative(name: string, process: Process): string | undefined {
  const inImage = containerOf(process) && hostOnly.get(name);
  if (inImage) return `${name} is not part of this lab's version of this image. ${inImage}\n`;
  const hint = instead.get(name);
  if (hint !== undefined) return `${name} is not part of this lab. ${hint}\n`;
  return absent.includes(name) ? `${name} is not part of this lab.\n` : undefined;
}
