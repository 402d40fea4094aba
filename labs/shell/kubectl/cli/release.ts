import type { Process } from '../../../cluster/kernel/index.ts';
import { buildOf, machineOf, minorOf, packagedVersion } from '../../../cluster/machine/index.ts';

/** The kubectl version on the workstation. It's the release whose real output we recorded. */
const downloaded = {
  buildDate: '2026-09-29T20:03:31Z',
  compiler: 'gc',
  gitCommit: 'bb826b1d48562f110659e64e8ec444327433db95',
  gitTreeState: 'clean',
  gitVersion: 'v1.36.4',
  goVersion: 'go1.27.1',
  major: '1',
  minor: '36',
  platform: 'linux/amd64',
};

export type ClientVersion = typeof downloaded;

/** On a node, the client version is that of the installed kubectl package. */
export function clientVersionOf(process: Process): ClientVersion {
  const gitVersion = packagedVersion(machineOf(process), 'kubectl');
  if (gitVersion === undefined) return downloaded;
  return { ...downloaded, ...buildOf(gitVersion), gitVersion, minor: `${minorOf(gitVersion)}` };
}

export function kustomizeVersionOf({ minor }: ClientVersion): string {
  return minor === '35' ? 'v5.7.1' : 'v5.8.1';
}

export function userAgentOf(process: Process): string {
  const { gitVersion, gitCommit } = clientVersionOf(process);
  return `kubectl/${gitVersion} (linux/amd64) kubernetes/${gitCommit.slice(0, 7)}`;
}
