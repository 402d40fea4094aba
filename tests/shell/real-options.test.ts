import { describe, expect, it } from 'vitest';
import { makeMachine, runBash } from './run.ts';

const machine = makeMachine();
const run = (line: string) => runBash(`PATH=/usr/sbin:$PATH; ${line}`, machine);

describe('a real option that the lab lacks', () => {
  it.each([
    ...['tar --exclude=x', 'tar --strip-components=1', 'tar --strip', 'grep -z', 'egrep -z'],
    ...['sed --posix', '/bin/ls -Z', 'sort --random-sort', 'date -r', 'env -S', 'hostname -d'],
    ...['curl --retry', 'curl --resolve', 'curl -u', 'wget --mirror', 'ping -M', 'nc -U', 'dig -4'],
    ...['jq --slurpfile', 'jq -f', 'pkill -u', 'pgrep -P', 'killall -u', 'ssh -G', 'scp -l'],
    ...['systemctl --user', 'systemctl --no-reload', 'journalctl --merge', 'sudo -l', 'ss -x'],
    ...['iptables --reject-with', 'iptables-save -f', 'watch -c', 'fallocate -d', 'uptime -V'],
    ...['nano -l', 'less -F', 'ps -u', 'awk -W'],
  ])('is reported as not simulated: %s', (line) => {
    const { code, err, out } = run(line);
    expect(out + err).toContain(`${/ (-[^=]+)/.exec(line)![1]} is not simulated in this lab`);
    expect(code).not.toBe(0);
  });

  it('is reported by a bash builtin too', () => {
    expect(run('jobs -r').err).toContain('jobs: -r: not modelled in this lab');
  });

  it.each([
    ['env -C /tmp true', 'env: -C'],
    ['touch -d yesterday f', 'touch: -d'],
    ['ping -c1 -s 1472 127.0.0.1', 'ping: -s'],
    ['ssh -L 80:localhost:80 nowhere', 'ssh: -L'],
    ['journalctl --no-hostname', 'journalctl: --no-hostname'],
  ])('gets a warning if the command runs without it: %s', (line, option) => {
    expect(run(line).err).toContain(
      `${option} is not simulated in this lab, so it has no effect\n`,
    );
  });

  it('gets a warning from cp -i only when it would have asked', () => {
    expect(run('touch a; cp -i a b').err).toBe('');
    expect(run('cp -i a b').err).toContain('cp: -i is not simulated in this lab');
  });
});

it.each([
  ['tar --exclued', "tar: unrecognized option '--exclued'"],
  ['ping -Y', "ping: invalid option -- 'Y'"],
  ['curl --retyr', 'curl: option --retyr: is unknown'],
  ['ssh -Z', 'unknown option -- Z'],
  ['iptables --frob', 'unknown option "--frob"'],
])('a typo gets the real error: %s', (line, error) => {
  expect(run(line).err).toContain(error);
});

it.each([
  ['jq --version', 'jq-1.6\n'],
  ['sleep 9 & sleep 1; pkill -0 sleep && pgrep -c sleep; wait', '1\n'],
  ['mkdir -m 700 private; stat -c %a private', '700\n'],
])('%s works', (line, out) => {
  expect(run(line)).toEqual({ out, err: '', code: 0 });
});

it('iptables doesn’t filter a host’s traffic to itself, as not-modelled.mdx says', () => {
  const pings = 'ping -c1 127.0.0.1 && ping -c1 $(hostname -i)';
  expect(runBash(`/usr/sbin/iptables -A INPUT -j DROP && ${pings}`)).toMatchObject({
    err: '',
    code: 0,
  });
});

it.each([
  ['ps -o lstart', 'ps -o lstrat'],
  ['ps -o pid:10', 'ps -o pdi:10'],
  ['ps --sort=-nlwp', 'ps --sort=-nwlp'],
  ['ps -x', 'ps -B'],
  ['ip monitor', 'ip moniter'],
  ['ip -js addr', 'ip -jx addr'],
  ['ip addr show scope global', 'ip addr show eth9'],
  ['find . -type f,d', 'find . -type x'],
  ['find . -newerct today', 'find . -newest today'],
  ['iptables -A INPUT -j RETURN', 'iptables -A INPUT -j RETRUN'],
  ['iptables -A INPUT -p tcp --dport ssh -j DROP', 'iptables -A INPUT -p tcp --dport shh -j DROP'],
  ['iptables -A INPUT -s 10.0.0.0/255.0.0.0 -j DROP', 'iptables -A INPUT -s 10.0.0.0/33 -j DROP'],
  ['apt-get --quiet=2 update', 'apt-get --quite=2 update'],
  ['apt-get --no-upgradable update', 'apt-get --no-thanks update'],
  ['apt-cache stats', 'apt-cache stast'],
  ['sha1sum', 'sha2sum'],
  ['systemctl preset-all', 'systemctl preset-al'],
  ['tc -j qdisc', 'tc -x qdisc'],
  ['tc qdisc add dev eth0 root tbf rate 1mbit', 'tc qdisc add dev eth0 root tfb rate 1mbit'],
  ['ip addr add fe80::1/64 dev eth0', 'ip addr add 10.0.0/24 dev eth0'],
  ['find . -mtime -0.5', 'find . -mtime half'],
  ['stat -c %W .', 'stat -c %s nowhere'],
])('"%s" is reported as a limit of the lab, and "%s" as a mistake', (real, mistake) => {
  expect(run(real).err).toContain('this lab');
  expect(run(mistake).err).toMatch(/^(?!.*this lab).+$/s);
});

it('ssh reports a configuration file that it ignores', () => {
  const { err } = run('mkdir -p /etc/ssh; echo "Port 2222" > /etc/ssh/ssh_config; ssh nowhere');
  expect(err).toContain('ssh: This lab does not model /etc/ssh/ssh_config: ignored\n');
});

it('ps adds up the columns of repeated -o options', () => {
  expect(run('ps -o pid -o comm=NAME -p 999').out).toBe('    PID NAME\n');
});

const CSR = 'openssl genrsa -out k; openssl req -new -key k -subj /CN=a';
const SIGN = `${CSR} | openssl x509 -req -key k -noout`;

it.each([
  ['date +%V', 'date +%-d%3N%%V%Q', '%V'],
  ['date +%:z', 'date +%z', '%:z'],
  ['date +%10Y', 'date +%^b', '%10Y'],
  ['date -Imin', 'date -Iminutes', "'min'"],
  ['TZ=Asia/Tokyo date', 'TZ=Asia/Tokyo date -u; TZ=UTC date', 'TZ'],
  ['https_proxy=a:1 curl -s localhost', 'no_proxy=a curl -s localhost', 'https_proxy'],
  ['http_proxy=a:1 wget -qt1 localhost', 'http_proxy= wget -qt1 localhost', 'http_proxy'],
  [`${SIGN} -nameopt RFC2253`, `${SIGN} -nameopt oneline`, '-nameopt RFC2253'],
  [`${SIGN} -outform DER`, `${SIGN} -outform PEM`, '-outform DER'],
  [`${CSR} -x509 -addext keyUsage=cRLSign`, `${CSR} -x509`, 'keyUsage'],
  [
    `${CSR} -addext extendedKeyUsage=clientAuth`,
    `${CSR} -addext subjectAltName=DNS:a`,
    'requesting an extension other than subjectAltName',
  ],
  [
    `echo basicConstraints=CA:TRUE,pathlen:0 > e; ${SIGN} -extfile e`,
    `echo basicConstraints=critical,CA:TRUE > e; ${SIGN} -extfile e`,
    'pathlen:0 in basicConstraints',
  ],
  [
    `printf '[a]\\n[b]\\n' > e; ${SIGN} -extfile e -extensions a`,
    `echo '[a]' > e; ${SIGN} -extfile e -extensions a`,
    'choosing a section of -extfile',
  ],
])('"%s" gets a notice, and "%s" gets none', (ignored, simulated, what) => {
  expect(run(ignored).err).toContain(`: ${what} is not simulated in this lab`);
  expect(run(simulated).err).not.toContain('this lab');
});

it.each([
  ['curl', 'localhost'],
  ['wget', '-t1 localhost'],
  ['dig', '@127.0.0.1 a'],
  ['nano', '--version'],
  ['vim', '--version'],
])('%s reports its file in the home directory', (name, args) => {
  const { err } = runBash(`sleep 1; mkdir /h; echo a > ~/.${name}rc; ${name} ${args}`);
  expect(err).toContain(`${name}: This lab does not model /h/.${name}rc: ignored\n`);
});
