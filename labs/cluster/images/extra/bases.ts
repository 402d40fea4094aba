/*
 * Puts an image on the distribution that its tag is built on. That decides its /etc/os-release and
 * its users, and for an `-alpine` tag, that its tools are BusyBox's.
 */
import type { Image } from '../../machine/index.ts';
import { DEBIAN_CODES, DEBIAN_USERS, NGINX_USER, onDebian, withFiles } from '../debian.ts';
import { makeAlpine } from '../distributions.ts';
import { machinePrograms } from '../machine-programs.ts';
import { lastAlpinePatches } from '../releases.ts';
import { serverBases } from './base-table.ts';

const ALPINE_USERS = [
  'root:x:0:0:root:/root:/bin/sh',
  'nobody:x:65534:65534:nobody:/:/sbin/nologin',
];

/** The passwd entry that each image adds. */
const debianUsers: Readonly<Record<string, readonly string[]>> = {
  nginx: [NGINX_USER],
  redis: ['redis:x:999:999::/home/redis:/bin/sh'],
  mysql: ['mysql:x:999:999::/home/mysql:/bin/sh'],
};

const alpineUsers: Readonly<Record<string, readonly string[]>> = {
  nginx: ['nginx:x:101:101:nginx:/var/cache/nginx:/sbin/nologin'],
  redis: ['redis:x:999:1000::/home/redis:/sbin/nologin'],
  curl: ['curl_user:x:100:101:Linux User,,,:/home/curl_user:/sbin/nologin'],
};

/** One point release stands for each major one. */
const ORACLE_MINORS: Readonly<Record<string, number>> = { 7: 9, 8: 9, 9: 7 };

const FIRST_NGINX_WITH_CURL = '1.17.10';
const FIRST_MYSQL_ON_ORACLE = '8.0.29';

/** @param whole - the image's fully qualified name, with its tag */
export function withBase(whole: string, image: Image): Image {
  const [, name = '', tag = ''] = /([^/]+):([^:]+)$/.exec(whole) ?? [];
  if (whole.startsWith('docker.io/library/') && name in serverBases) {
    return withServerBase(name, tag, image);
  }
  if (image.programs.has('/sbin/apk')) return withAlpineUsers(image, name);
  if (name === 'debian' || name === 'ubuntu') {
    return withFiles(image, { '/etc/passwd': DEBIAN_USERS });
  }
  if (name === 'kubernetes-bootcamp' || name === 'jessie-dnsutils') return onDebian(image, '8');
  if (name !== 'agnhost') return image;
  // It adds bash and GNU's tools to Alpine, so it keeps its programs.
  const { files } = alpineOf('3.21');
  return withAlpineUsers({ ...image, files: { ...files, ...image.files } }, name);
}

function withServerBase(name: string, tag: string, image: Image): Image {
  const { alpine, debian, oracle } = serverBases[name]!;
  const { version = '' } = image;
  if (alpine && tag.includes('alpine')) {
    const release = /alpine(3\.\d+)/.exec(tag)?.[1] ?? releaseAt(alpine, version);
    const hasCurl =
      name === 'nginx' && !tag.endsWith('slim') && !isBefore(version, FIRST_NGINX_WITH_CURL);
    return withAlpineUsers(onAlpine(image, release, hasCurl ? ['curl'] : []), name);
  }
  const named = Object.keys(DEBIAN_CODES).find((number) => tag.includes(DEBIAN_CODES[number]!));
  const wasDebian = version.startsWith('8.') && isBefore(version, FIRST_MYSQL_ON_ORACLE);
  if (oracle && (tag.includes('oracle') || !(named || wasDebian || tag.includes('debian')))) {
    return onOracleLinux(image, /oraclelinux(\d)/.exec(tag)?.[1] ?? releaseAt(oracle, version));
  }
  return onDebian(image, named ?? releaseAt(debian, version), debianUsers[name]);
}

/** Replaces Debian's tools, which are all in /usr/bin, and keeps the server's own programs. */
function onAlpine(image: Image, release: string, packages: readonly string[]): Image {
  const alpine = alpineOf(release);
  const own = [...image.programs].filter(([path]) => !path.startsWith('/usr/bin/'));
  return {
    ...image,
    programs: new Map([...alpine.programs, ...own, ...machinePrograms('/usr/bin', packages)]),
    files: { ...alpine.files, ...image.files },
  };
}

function alpineOf(release: string): Image {
  return makeAlpine(`${release}.${lastAlpinePatches[Number(release.split('.')[1])] ?? 0}`);
}

function withAlpineUsers(image: Image, name: string): Image {
  return withFiles(image, { '/etc/passwd': [...ALPINE_USERS, ...(alpineUsers[name] ?? [])] });
}

function onOracleLinux(image: Image, major: string): Image {
  const minor = ORACLE_MINORS[major]!;
  const version = `${major}.${minor}`;
  return withFiles(image, {
    '/etc/os-release': [
      'NAME="Oracle Linux Server"',
      `VERSION="${version}"`,
      'ID="ol"',
      'ID_LIKE="fedora"',
      'VARIANT="Server"',
      'VARIANT_ID="server"',
      `VERSION_ID="${version}"`,
      ...(major === '7' ? [] : [`PLATFORM_ID="platform:el${major}"`]),
      `PRETTY_NAME="Oracle Linux Server ${version}"`,
      'ANSI_COLOR="0;31"',
      `CPE_NAME="cpe:/o:oracle:linux:${major}:${minor}:server"`,
      'HOME_URL="https://linux.oracle.com/"',
      'BUG_REPORT_URL="https://github.com/oracle/oracle-linux"',
      '',
      `ORACLE_BUGZILLA_PRODUCT="Oracle Linux ${major}"`,
      `ORACLE_BUGZILLA_PRODUCT_VERSION=${version}`,
      'ORACLE_SUPPORT_PRODUCT="Oracle Linux"',
      `ORACLE_SUPPORT_PRODUCT_VERSION=${version}`,
    ],
    '/etc/passwd': ['root:x:0:0:root:/root:/bin/bash', 'mysql:x:999:999::/var/lib/mysql:/bin/bash'],
  });
}

/** Looks a server's version up in a list of base-table.ts. */
function releaseAt(list: string, version: string): string {
  const entries = list.split(/\s+/).map((entry) => entry.split('=') as [string, string]);
  return (entries.findLast(([first]) => !isBefore(version, first)) ?? entries[0]!)[1];
}

function isBefore(version: string, other: string): boolean {
  const rank = (text: string): number =>
    text.split('.').reduce((sum, part) => sum * 1_000 + Number(part), 0);
  return rank(version) < rank(other);
}
