import type { Image } from '../machine/index.ts';

/** Debian's code names, by release number. */
export const DEBIAN_CODES: Readonly<Record<string, string>> = {
  7: 'wheezy',
  8: 'jessie',
  9: 'stretch',
  10: 'buster',
  11: 'bullseye',
  12: 'bookworm',
  13: 'trixie',
};

export const DEBIAN_USERS: readonly string[] = [
  'root:x:0:0:root:/root:/bin/bash',
  'www-data:x:33:33:www-data:/var/www:/usr/sbin/nologin',
  'nobody:x:65534:65534:nobody:/nonexistent:/usr/sbin/nologin',
];

export const NGINX_USER = 'nginx:x:101:101:nginx user:/nonexistent:/bin/false';

/** The lines of a Debian release's /etc/os-release. */
export function describeDebian(number: string): string[] {
  const code = DEBIAN_CODES[number]!;
  const isOld = Number(number) < 9;
  const web = `${isOld ? 'http' : 'https'}://www.debian.org/`;
  return [
    `PRETTY_NAME="Debian GNU/Linux ${number} (${code})"`,
    'NAME="Debian GNU/Linux"',
    `VERSION_ID="${number}"`,
    `VERSION="${number} (${code})"`,
    ...(isOld ? [] : [`VERSION_CODENAME=${code}`]),
    ...(number === '13' ? ['DEBIAN_VERSION_FULL=13.8'] : []),
    'ID=debian',
    `HOME_URL="${web}"`,
    `SUPPORT_URL="${web}support"`,
    'BUG_REPORT_URL="https://bugs.debian.org/"',
  ];
}

/** Adds or replaces an image's files, each given as its lines. */
export function withFiles(image: Image, files: Readonly<Record<string, readonly string[]>>): Image {
  const texts = Object.entries(files).map(([path, lines]) => [path, `${lines.join('\n')}\n`]);
  return { ...image, files: { ...image.files, ...Object.fromEntries(texts) } };
}

/** @param users - the passwd entries that the image adds to Debian's */
export function onDebian(image: Image, number: string, users: readonly string[] = []): Image {
  return withFiles(image, {
    '/etc/os-release': describeDebian(number),
    '/etc/passwd': [...DEBIAN_USERS, ...users],
  });
}
