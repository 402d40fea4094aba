import { expect, test } from 'vitest';
import { testLab } from '../../../labs/host/markdown/test-lab.ts';
import { openSession } from '../../../labs/host/open-session.ts';
import { readChangeRehearsals, readRehearsals } from '../../../src/runbooks/compose-rehearsal.ts';
import { readRunbook } from '../../../src/runbooks/runbooks.ts';
import { listProcedures } from '../../../src/tested/catalogue.ts';
import { sampled } from '../../sampling.ts';
import { describeError, fence, read } from '../../markdown/lab-files.ts';
import { readBlocks } from '../reference/blocks.ts';

const TIMEOUT_MS = 300_000;
const deploy = [
  'kubectl create deployment check --image=nginx',
  'kubectl rollout status deployment/check --timeout=90s',
];
const verifyUpgrade = readBlocks(readRunbook('upgrade'), 'verify-the-upgrade')[0]!;

/** More commands that must succeed at the end. No other test covers these two procedures. */
const afterwards: Record<string, string[]> = {
  'renew-certificates': ["kubeadm certs check-expiration | grep 'apiserver .* 364d'", ...deploy],
  'upgrade-cluster': [
    `${verifyUpgrade.commands[0]} > versions`,
    "! grep -E 'v1\\.35|SchedulingDisabled|NotReady' versions",
    ...deploy,
  ],
};
const beforehand: Record<string, string[]> = {
  'upgrade-cluster': [
    'export KUBECONFIG=/etc/kubernetes/admin.conf',
    `${verifyUpgrade.commands[0]} > versions`,
    '! grep -F v1.36 versions',
  ],
};

// Published rehearsals include a reboot, so CI leaves out the other starting states.
const otherStates = listProcedures()
  .filter(({ label, page }) => label !== undefined && page !== 'designer')
  .map(({ name, read: readProcedure }) => ({ name, text: readProcedure().text }))
  // Only the real cluster has kubeadm patches.
  .filter(({ text }) => !text.includes('PATCHES=/'))
  // Simulated members survive this one's damage to their WAL, so the restore rightly refuses.
  .filter(({ name }) => name !== 'restore-etcd:rebooted');

test(
  'the replacement doesn’t end while cp-3 is still out of the running load balancer',
  async () => {
    const { text } = readRehearsals().find(({ name }) => name === 'replace-etcd-member')!;
    const reload = /(?<=\*server \$FAILED " "\$CONFIG") && systemctl reload haproxy/;
    expect(text).toMatch(reload);
    const listener = { pass: () => undefined, warn: () => undefined };
    const outcome = testLab(read(text.replace(reload, '')), listener, openSession);
    await expect(outcome.catch(describeError)).resolves.toContain('still fails');
  },
  TIMEOUT_MS,
);

const published = [...readRehearsals(), ...readChangeRehearsals()];
/** In CI, runbooks.full.test.ts follows the same runbooks on the same layout. */
const REPEATS = new Set(['recover-from-nospace', 'recover-from-one-member', 'restore-etcd']);
const chosen = [
  ...sampled(published, { ci: ({ name }) => !REPEATS.has(name) }),
  ...sampled(otherStates, { deep: 9 }),
];

test.each(chosen)(
  'the rehearsal $name passes',
  async ({ name, text }) => {
    const onControlPlane = (lines: string[] = []): string => fence('sh on=cp-1', ...lines);
    const first = text.indexOf('\n## ');
    const file = read(
      text.slice(0, first),
      onControlPlane(beforehand[name]),
      text.slice(first),
      onControlPlane(afterwards[name]),
    );
    const problems: string[] = [];
    await testLab(
      file,
      {
        pass: () => undefined,
        warn: ({ line, message }) => problems.push(`${line}: ${message}`),
      },
      openSession,
    ).catch((error: unknown) => problems.push(describeError(error)));
    expect(problems).toEqual([]);
  },
  TIMEOUT_MS,
);
