/* Shell lines that install files and services on a host. */

/** Returns a command that writes a file on a host. `text` must end with a newline. */
export function writeFile(host: string, path: string, text: string): string {
  return `ssh ${host} 'mkdir -p $(dirname ${path}) && cat > ${path}' <<'END'\n${text}END`;
}

/** Installs a bash script as `/usr/local/sbin/NAME`, and runs it as an enabled systemd service. */
export function installService(host: string, name: string, title: string, script: string): string {
  const path = `/usr/local/sbin/${name}`;
  const unit =
    `[Unit]\nDescription=${title}\n\n` +
    `[Service]\nExecStart=/bin/bash ${path}\nRestart=always\n\n` +
    '[Install]\nWantedBy=multi-user.target';
  return [
    writeFile(host, path, `#!/bin/bash\n${script}\n`),
    writeFile(host, `/etc/systemd/system/${name}.service`, `${unit}\n`),
    `ssh ${host} 'chmod +x ${path} && systemctl daemon-reload && systemctl enable --now ${name}'`,
  ].join('\n');
}
