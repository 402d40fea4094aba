import type { Image } from '../machine/index.ts';
import { makeBusybox } from './busybox.ts';
import { describeDebian } from './debian.ts';
import { commonProgramNames, machinePrograms } from './machine-programs.ts';

/**
 * The programs that the Ubuntu and Debian base images have in common. A distribution image runs a
 * shell by default, which exits at once unless a terminal is attached.
 *
 * Packages can't be installed. All Debian releases share one image size, as do all Alpine releases.
 * Packages, commands and amd64 sizes come from docker-library/repo-info (`repos/ubuntu`,
 * `repos/debian`, `repos/alpine`).
 */
const essentials = [...commonProgramNames, 'apt', 'apt-get', 'bash', 'getent', 'pidof'];

interface Release {
  /** The point release, such as `24.04.5`. */
  readonly full: string;
  readonly title: string;
  readonly size: number;
}

const ubuntuReleases: Readonly<Record<string, Release>> = {
  focal: { full: '20.04.6', title: 'Focal Fossa', size: 27_500_000 },
  jammy: { full: '22.04.5', title: 'Jammy Jellyfish', size: 29_547_485 },
  noble: { full: '24.04.5', title: 'Noble Numbat', size: 29_705_153 },
  resolute: { full: '26.04.1', title: 'Resolute Raccoon', size: 42_140_312 },
};

/** The Ubuntu image. Like the real one, it has `ps` but no `curl`, `ping` or `ip`. */
export function makeUbuntu(code: string): Image {
  const { full, size, title } = ubuntuReleases[code]!;
  const number = full.slice(0, 5);
  const web = 'https://www.ubuntu.com/';
  return describe(
    size,
    '/bin/bash',
    ['free', 'pgrep', 'pkill', 'ps', 'uptime', 'watch'],
    [
      `PRETTY_NAME="Ubuntu ${full} LTS"`,
      'NAME="Ubuntu"',
      `VERSION_ID="${number}"`,
      `VERSION="${full} LTS (${title})"`,
      `VERSION_CODENAME=${code}`,
      'ID=ubuntu',
      'ID_LIKE=debian',
      `HOME_URL="${web}"`,
      'SUPPORT_URL="https://help.ubuntu.com/"',
      'BUG_REPORT_URL="https://bugs.launchpad.net/ubuntu/"',
      `PRIVACY_POLICY_URL="${web}legal/terms-and-policies/privacy-policy"`,
      `UBUNTU_CODENAME=${code}`,
      ...(Number(number) < 24 ? [] : ['LOGO=ubuntu-logo']),
    ],
  );
}

/** The Debian image. Like the real one, it has no `ps`, `curl`, `ping` or `ip`. */
export function makeDebian(number: string): Image {
  return describe(49_409_288, 'bash', [], describeDebian(number));
}

/** The Alpine image: BusyBox plus `apk`, without bash. */
export function makeAlpine(version: string): Image {
  const busybox = makeBusybox('1.37.0');
  return {
    ...busybox,
    programs: new Map([
      ...busybox.programs,
      ...machinePrograms('/sbin', ['apk']),
      ...machinePrograms('/usr/bin', ['getent']),
    ]),
    files: {
      ...busybox.files,
      '/etc/os-release': join([
        'NAME="Alpine Linux"',
        'ID=alpine',
        `VERSION_ID=${version}`,
        `PRETTY_NAME="Alpine Linux v${version.replace(/\.\d+$/, '')}"`,
        'HOME_URL="https://alpinelinux.org/"',
        'BUG_REPORT_URL="https://gitlab.alpinelinux.org/alpine/aports/-/issues"',
      ]),
    },
    size: 3_853_673,
    command: ['/bin/sh'],
  };
}

function describe(
  size: number,
  shell: string,
  more: readonly string[],
  release: readonly string[],
): Image {
  return {
    programs: machinePrograms('/usr/bin', [...essentials, ...more]),
    files: {
      '/etc/os-release': join(release),
      '/etc/passwd': 'root:x:0:0:root:/root:/bin/bash\n',
      '/etc/group': 'root:x:0:\n',
    },
    size,
    entrypoint: [],
    command: [shell],
  };
}

function join(lines: readonly string[]): string {
  return `${lines.join('\n')}\n`;
}
