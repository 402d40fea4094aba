import { expect, test } from 'vitest';
import { etcdPrograms } from '../../labs/cluster/etcd/member.ts';
import { SECOND, sleep, type Program } from '../../labs/cluster/kernel/index.ts';
import { parts } from '../../labs/host/parts.ts';
import { LabHarness } from './lab-harness.ts';

const ETCD = '/usr/bin/etcd';

const fail = (): never => {
  throw new TypeError('nothing was there');
};

/** Returns a command that throws, and an etcd that throws once, two seconds after it starts. */
function plant(): ReadonlyMap<string, Program> {
  let hasThrown = false;
  return new Map<string, Program>([
    ['/usr/bin/broken', fail],
    [
      ETCD,
      (process, argv, env) => {
        if (!hasThrown) {
          hasThrown = true;
          process.go(
            (function* () {
              yield* sleep(2 * SECOND);
              fail();
            })(),
          );
        }
        return etcdPrograms.get(ETCD)!(process, argv, env);
      },
    ],
  ]);
}

test('an exception crashes only its command or daemon, not the lab', async () => {
  const planted = plant();
  const harness = new LabHarness({
    ...parts,
    toolbox: async (name) => {
      const toolbox = await parts.toolbox(name);
      return { ...toolbox, programs: new Map([...toolbox.programs, ...planted]) };
    },
  });
  await harness.open({ lesson: 'quorum' });
  const type = (terminal: string, line: string, ms: number): string => {
    const before = harness.output(terminal).length;
    harness.send({ type: 'type', terminal, text: `${line}\r` });
    harness.pass(ms);
    return harness.output(terminal).slice(before);
  };
  const printed = type('workstation', 'broken; echo "it was $?"', 1_000);
  expect(printed).toContain('panic: TypeError: nothing was there');
  expect(printed).toContain('it was 2\r\n');

  type('etcd-1', 'systemctl restart etcd', 20_000);
  const log = type('etcd-1', "journalctl -u etcd --no-pager | grep -E 'panic|systemd'", 1_000);
  expect(log).toContain('panic: TypeError: nothing was there');
  expect(log).toContain('Main process exited, code=exited, status=2/INVALIDARGUMENT');
  expect(log).toContain('Scheduled restart job');
  expect(type('etcd-1', 'etcdctl endpoint health', 1_000)).toContain('is healthy');
  expect(harness.all('crash')).toEqual([]);
});
