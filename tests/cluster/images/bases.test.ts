import { beforeAll, describe, expect, it } from 'vitest';
import { catalogueOf } from '../../../labs/cluster/images/extra/index.ts';
import { registry } from '../../../labs/cluster/images/index.ts';
import { defaultSettings } from '../../../labs/cluster/kernel/index.ts';
import type { Image } from '../../../labs/cluster/machine/index.ts';
import { openPlayground } from '../kubelet/playground.ts';

const extra = catalogueOf(defaultSettings);

function find(name: string): Image {
  const whole = name.includes('/') ? name : `docker.io/library/${name}`;
  return (registry.find(whole, defaultSettings) ?? extra.find(whole))!;
}

it('every -alpine tag has BusyBox’s tools, and none of Debian’s', () => {
  const listed = [...registry.names, ...extra.names].filter((name) => /:.*alpine/.test(name));
  expect(listed.length).toBeGreaterThan(20);
  for (const name of [...listed, 'nginx:1.25.3-alpine3.18-slim', 'httpd:2.4.58-alpine']) {
    const { files, programs } = find(name);
    const paths = ['/bin/wget', '/bin/nslookup', '/sbin/apk', '/usr/bin/bash', '/usr/bin/ls'];
    expect(
      paths.filter((path) => programs.has(path)),
      name,
    ).toEqual(paths.slice(0, 3));
    expect(files['/etc/os-release'], name).toContain('\nID=alpine\n');
  }
});

it.each([
  ['nginx:alpine', true],
  ['nginx:alpine-slim', false],
  ['nginx:1.14-alpine', false],
  ['httpd:alpine', false],
])('%s has curl: %s', (name, hasCurl) => {
  expect(find(name).programs.has('/usr/bin/curl')).toBe(hasCurl);
});

it.each([
  ['nginx:latest', 'Debian GNU/Linux 13 (trixie)'],
  ['nginx:1.27', 'Debian GNU/Linux 12 (bookworm)'],
  ['nginx:1.14.2', 'Debian GNU/Linux 9 (stretch)'],
  ['nginx:1.29.1-bookworm', 'Debian GNU/Linux 12 (bookworm)'],
  ['nginx:alpine', 'Alpine Linux v3.23'],
  ['nginx:1.27.1-alpine3.19', 'Alpine Linux v3.19'],
  ['httpd:2.4', 'Debian GNU/Linux 13 (trixie)'],
  ['redis:7', 'Debian GNU/Linux 12 (bookworm)'],
  ['redis:7-alpine', 'Alpine Linux v3.21'],
  ['mysql:8.4', 'Oracle Linux Server 9.7'],
  ['mysql:5.7', 'Oracle Linux Server 7.9'],
  ['mysql:8.0.40-debian', 'Debian GNU/Linux 12 (bookworm)'],
  ['busybox:latest', undefined],
])('%s is built on %s', (name, title) => {
  expect(/PRETTY_NAME="(.*)"/.exec(find(name).files['/etc/os-release'] ?? '')?.[1]).toBe(title);
});

describe('in a cluster', () => {
  let type: (line: string) => string;
  const exec = (pod: string, line: string): string =>
    type(`kubectl exec ${pod} -- ${line}`).replace(/\n… .*$/, '');
  const idle = { command: ['sleep', '1d'] };

  beforeAll(() => {
    const lab = openPlayground();
    type = lab.type;
    lab.run('small', { image: 'nginx:alpine' });
    lab.run('cache', { image: 'redis:7-alpine' });
    lab.run('own', { env: [{ name: 'HOME', value: '/app' }] });
    lab.run('listed', idle, { securityContext: { runAsUser: 101 } });
    lab.run('unlisted', { ...idle, securityContext: { runAsUser: 1234 } });
    lab.run('named', { ...idle, image: 'curlimages/curl' });
    type('kubectl wait --for=condition=Ready pod --all --timeout=90s; sleep 1');
  });

  it('Alpine’s servers run, and their tools reach the network', () => {
    expect(exec('small', 'wget -qO- localhost')).toContain('Welcome to nginx');
    expect(exec('small', 'nslookup kubernetes.default.svc.cluster.local')).toContain('10.96.0.1\n');
    expect(exec('small', 'bash')).toContain('"bash": executable file not found');
    expect(exec('cache', 'redis-cli ping')).toBe('PONG');
  });

  it('the preloaded nginx names its distribution', () => {
    expect(exec('web-1', 'grep ^ID= /etc/os-release')).toBe('ID=debian');
  });

  it.each([
    ['web-1', '/root'],
    ['own', '/app'],
    ['listed', '/nonexistent'],
    ['unlisted', '/'],
    ['named', '/home/curl_user'],
  ])('HOME in %s is %s', (pod, home) => {
    expect(exec(pod, 'printenv HOME')).toBe(home);
  });

  it('a new process gets its HOME from the container’s current passwd file', () => {
    exec('cache', 'sed -i s,:/root:,:/data:, /etc/passwd');
    expect(exec('cache', 'printenv HOME')).toBe('/data');
  });
});
