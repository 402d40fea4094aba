/* Every second between a repair and a healthy cluster has a complete answer. */
import { expect, test } from 'vitest';
import { formatWhy } from '../../../labs/host/reporter/why-text.ts';
import { formatTime } from '../../../labs/observers/why/finding.ts';
import type { WhyAnswer } from '../../../labs/observers/why/why-shape.ts';
import { sampled } from '../../sampling.ts';
import { LabDriver } from '../../transcripts/lab-driver.ts';
import { recoveries } from './recoveries.ts';

const RECOVERY_MAX_SECONDS = 180;
/** A cluster can look healthy between two stages of its recovery. */
const STEADY_SECONDS = 10;
const DECOY = '$ echo repaired > notes.txt';
const WAIT = /waiting for|has to wait|is (still )?starting/;

function findFlaw({ links, outcome, summary }: WhyAnswer, faultInputs: number): string | undefined {
  if (outcome !== 'explained') return 'untraced';
  const causes = links.flatMap((link) => link.causes ?? []);
  if (causes.some(({ atUs, input = Infinity }) => atUs > 0 && input >= faultInputs))
    return 'wrong blame';
  const texts = [summary, ...links.map(({ text }) => text.replace(/“.*”/, ''))];
  return texts.some((text) => WAIT.test(text)) ? undefined : 'no wait';
}

test.each(sampled(recoveries, { ci: 1 }))('$name', ({ fault, lab: id, repair }) => {
  const lab = new LabDriver();
  for (const line of [`! open playground/${id}`, ...fault, '! wait 70s']) lab.run(line);
  const faultInputs = lab.session.record.length;
  expect(lab.why({ subject: 'cluster' }).outcome).toBe('explained');
  for (const line of [...repair, DECOY]) lab.run(line);
  const flaws = new Set<string>();
  let steady = 0;
  let dueNow = 0;
  for (let second = 0; second < RECOVERY_MAX_SECONDS && steady < STEADY_SECONDS; second++) {
    const answer = lab.why({ subject: 'cluster' });
    steady = answer.outcome === 'working' ? steady + 1 : 0;
    const flaw = steady === 0 && findFlaw(answer, faultInputs);
    if (flaw) flaws.add([flaw, ...formatWhy(answer)].join('\n'));
    const { nowUs } = lab.session;
    if (answer.next.some((text) => text.includes(`clock shows ${formatTime(nowUs)}`))) dueNow++;
    lab.run('! wait 1s');
  }
  expect([...flaws].join('\n\n')).toBe('');
  expect(dueNow, 'an estimate slides with the clock').toBeLessThanOrEqual(2);
  expect(steady).toBe(STEADY_SECONDS);
});
