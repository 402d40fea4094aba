import { expect, test } from 'vitest';
import { configuration, makeBalancerLab } from './balancer-lab.ts';

/** The session log lines, without the client address and timestamp. */
function sessionsOf(lab: ReturnType<typeof makeBalancerLab>): string[] {
  return lab.journal().flatMap((line) => {
    return /\d{3}\] kube-apiserver (?:kube-apiserver\/)?(.*)/.exec(line)?.[1] ?? [];
  });
}

const redispatch = configuration.replace('retries 3', 'retries 3\n    option redispatch');

test('forwards connections round-robin', () => {
  const lab = makeBalancerLab();
  expect([1, 2, 3].map(() => lab.ask(1).answer)).toEqual(['answered', 'answered', 'answered']);
  const targets = lab
    .journal()
    .flatMap((line) => / kube-apiserver\/(cp-\d) /.exec(line)?.[1] ?? []);
  expect(targets).toEqual(['cp-1', 'cp-2', 'cp-3']);
  expect(lab.kernel.panics).toEqual([]);
});

test('a connection to a dead server is closed after three seconds of retries', () => {
  const lab = makeBalancerLab();
  lab.servers[0]!.signal('SIGKILL');
  const { answer, seconds } = lab.ask();
  expect(answer).toBe('EOF');
  expect(seconds).toBeCloseTo(3, 1);
});

// Measured with HAProxy 2.6.12: `1/-1/3005 0 SC 1/1/0/0/3 0/0`
test('the session log shows the retry count and the total time', () => {
  const lab = makeBalancerLab();
  lab.servers[0]!.signal('SIGKILL');
  lab.ask(4);
  expect(sessionsOf(lab)[0]).toMatch(/^cp-1 1\/-1\/300\d 0 SC 1\/1\/0\/0\/3 0\/0$/);
});

// HAProxy 2.6.12 took 9 ms for this, and logged `1/1/0/0/+1`.
test('with redispatch and roundrobin, another server is tried immediately', () => {
  const lab = makeBalancerLab(redispatch);
  lab.servers[0]!.signal('SIGKILL');
  const { answer, seconds } = lab.ask(1);
  expect(answer).toBe('answered');
  expect(seconds).toBeLessThan(0.1);
  expect(sessionsOf(lab)[0]).toMatch(/^cp-2 1\/\d\/.* -- 1\/1\/0\/0\/\+1 0\/0$/);
});

test('with redispatch and balance source, only the last retry changes server', () => {
  const lab = makeBalancerLab(redispatch.replace('balance roundrobin', 'balance source'));
  lab.ask(1);
  const chosen = Number(sessionsOf(lab)[0]![3]) - 1;
  lab.servers[chosen]!.signal('SIGKILL');
  const { answer, seconds } = lab.ask(6);
  expect(answer).toBe('answered');
  expect(seconds).toBeCloseTo(3, 1);
});

// Measured with HAProxy 2.6.12: four 2 s attempts with no pause, `1/-1/8006 0 sC 1/1/0/0/3 0/0`
test('connecting to an unreachable server fails after four times timeout connect', () => {
  const lab = makeBalancerLab(
    configuration.replace('connect 5s', 'connect 2s').replace('server check', 'server'),
  );
  lab.machines[0]!.powerOff();
  const { answer, seconds } = lab.ask(9);
  expect(answer).toBe('EOF');
  expect(seconds).toBeCloseTo(8, 1);
  expect(sessionsOf(lab)[0]).toMatch(/^cp-1 1\/-1\/800\d 0 sC 1\/1\/0\/0\/3 0\/0$/);
});

test('an idle connection is closed after its timeout', () => {
  const lab = makeBalancerLab();
  const held = lab.hold();
  lab.run(50);
  held.say();
  const lastActivityUs = lab.kernel.nowUs;
  lab.run(59);
  expect(held.end).toBe('');
  lab.run(2);
  expect(held.end).toBe('EOF');
  expect((held.endedUs - lastActivityUs) / 1_000_000).toBeCloseTo(60, 1);
  expect(sessionsOf(lab)[0]).toContain(' cD ');
});

test('when a server dies, only its own connections are closed', () => {
  const lab = makeBalancerLab();
  const held = [lab.hold(), lab.hold(), lab.hold()];
  lab.servers[1]!.signal('SIGKILL');
  lab.run(0.1);
  expect(held.map(({ end }) => end)).toEqual(['', 'EOF', '']);
  expect(sessionsOf(lab)[0]).toMatch(/^cp-2 .* -- 3\/3\/2\/0\/0 0\/0$/);
});

test('on-marked-down shutdown-sessions closes the connections to a frozen server', () => {
  const lab = makeBalancerLab(
    configuration.replace('21:6443', '21:6443 on-marked-down shutdown-sessions'),
  );
  const held = lab.hold();
  lab.servers[0]!.signal('SIGSTOP');
  lab.run(14);
  expect(held.end).toBe('EOF');
  expect(sessionsOf(lab)[0]).toContain(' DD ');
});

test('leastconn picks the least loaded server, and roundrobin honours weights', () => {
  const least = makeBalancerLab(configuration.replace('roundrobin', 'leastconn'));
  const serversOf = (lab: typeof least) => sessionsOf(lab).map((line) => line.slice(0, 4));
  const first = least.hold();
  least.hold();
  least.hold();
  least.servers[0]!.signal('SIGKILL');
  least.restartServer(0);
  least.run(0.1);
  expect(first.end).toBe('EOF');
  least.ask(0.5);
  expect(serversOf(least)).toEqual(['cp-1', 'cp-1']);
  const weighted = makeBalancerLab(configuration.replace('21:6443', '21:6443 weight 2'));
  for (let count = 0; count < 4; count++) weighted.ask(0.1);
  expect(serversOf(weighted).sort()).toEqual(['cp-1', 'cp-1', 'cp-2', 'cp-3']);
});

test('a connection is closed immediately if no server is available', () => {
  const lab = makeBalancerLab();
  for (const server of lab.servers) lab.statuses.set(server.host.name, 500);
  lab.run(8);
  expect(lab.journal()).toContain('backend kube-apiserver has no server available!');
  expect(lab.journal().join('\n')).toContain(
    'Layer7 wrong status, code: 500, info: "Internal Server Error"',
  );
  expect(lab.ask(1)).toEqual({ answer: 'EOF', seconds: 0 });
});
