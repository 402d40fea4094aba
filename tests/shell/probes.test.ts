import { expect, test } from 'vitest';
import { encodeCertificate } from '../../labs/cluster/api/index.ts';
import { EPOCH_SECONDS, SECOND } from '../../labs/cluster/kernel/index.ts';
import { Machine } from '../../labs/cluster/machine/index.ts';
import { makeMachine, runBash, shellPrograms } from './run.ts';

/* Network troubleshooting tools: ping, nc, ss and openssl. */

function makePair(): { here: Machine; there: Machine } {
  const here = makeMachine({ '/etc/hosts': '127.0.0.1 localhost\n10.0.0.2 there\n' });
  const options = { name: 'there', addresses: ['10.0.0.2'], programs: shellPrograms };
  const there = new Machine(here.kernel, options);
  there.powerOn();
  return { here, there };
}

test('ping gets replies only from a host that is powered on', () => {
  const { here, there } = makePair();
  const { code, out } = runBash('ping -c 2 there', here);
  expect(out.replaceAll(/0\.\d{3}/g, 'N')).toBe(
    'PING there (10.0.0.2) 56(84) bytes of data.\n' +
      '64 bytes from there (10.0.0.2): icmp_seq=1 ttl=64 time=N ms\n' +
      '64 bytes from there (10.0.0.2): icmp_seq=2 ttl=64 time=N ms\n\n' +
      '--- there ping statistics ---\n' +
      '2 packets transmitted, 2 received, 0% packet loss, time 1000ms\n' +
      'rtt min/avg/max/mdev = N/N/N/N ms\n',
  );
  expect(code).toBe(0);
  there.powerOff();
  const dark = runBash('ping -c 2 -W 1 10.0.0.2', here);
  expect(dark.out).toContain('2 packets transmitted, 0 received, 100% packet loss, time 1000ms\n');
  expect(dark.code).toBe(1);
  const nobody = runBash('ping -c 1 10.0.0.9; ping nosuch', here);
  expect(nobody.out).toContain('From 10.0.0.1 icmp_seq=1 Destination Host Unreachable\n');
  expect(nobody.err).toBe('ping: nosuch: Name or service not known\n');
});

test('nc sends text to a listener, and reports a closed port', () => {
  const { here, there } = makePair();
  const start = (line: string): void => void runBash(line, there, SECOND);
  start('(nc -l 8080 > /srv/got &); sleep 0.1');
  expect(runBash('ss -tln', there).out).toBe(
    'State  Recv-Q Send-Q Local Address:Port Peer Address:PortProcess\n' +
      'LISTEN 0      4096         0.0.0.0:8080      0.0.0.0:*   \n',
  );
  expect(runBash('echo hello | nc -N there 8080', here).code).toBe(0);
  expect(there.files.read('/srv/got')).toBe('hello\n');
  expect(runBash('nc -zv there 8080', here)).toEqual({
    out: '',
    err: 'nc: connect to there (10.0.0.2) port 8080 (tcp) failed: Connection refused\n',
    code: 1,
  });
});

test('openssl reads a certificate', () => {
  const certificate = encodeCertificate({
    subject: { commonName: 'admin', organizations: ['masters'] },
    issuer: { commonName: 'kubernetes', organizations: [] },
    sans: ['cp-1', '10.0.0.21'],
    serial: '0af1',
    notBefore: EPOCH_SECONDS,
    notAfter: EPOCH_SECONDS + 86_400,
    isAuthority: false,
    usages: ['client auth'],
    keyId: '01',
    authorityKeyId: '02',
  });
  const machine = makeMachine({ '/srv/a.crt': certificate });
  const ask = (words: string) => runBash(`openssl x509 -noout -in a.crt ${words}`, machine);
  expect(ask('-subject -issuer -dates -serial').out).toBe(
    'subject=O = masters, CN = admin\nissuer=CN = kubernetes\n' +
      'notBefore=Nov  2 08:00:00 2026 GMT\nnotAfter=Nov  3 08:00:00 2026 GMT\nserial=0AF1\n',
  );
  expect(ask('-checkend 3600')).toMatchObject({ out: 'Certificate will not expire\n', code: 0 });
  expect(ask('-checkend 99999')).toMatchObject({ out: 'Certificate will expire\n', code: 1 });
  expect(ask('-text').out).toContain('DNS:cp-1, IP Address:10.0.0.21\n');
});
