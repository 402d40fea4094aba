/** File contents by path. */
export type MachineFiles = Readonly<Record<string, string>>;

/** A unit file and the marker that enables it at boot (a symlink on a real host). */
export function enabledUnit(
  name: string,
  text: string,
  path = `/etc/systemd/system/${name}`,
): MachineFiles {
  return {
    [path]: text,
    [`/etc/systemd/system/multi-user.target.wants/${name}`]: '',
  };
}

export const sshUnit = `[Unit]
Description=OpenBSD Secure Shell server
After=network.target

[Service]
Type=notify
ExecStart=/usr/sbin/sshd -D
Restart=on-failure

[Install]
WantedBy=multi-user.target
`;
