/* The sandbox's first process: starts a cluster, follows one procedure, and reports the verdict. */
import { appendFileSync, readFileSync, writeFileSync } from 'node:fs';
import { LabFileError } from '../../labs/markdown/index.ts';
import { Faults } from './cluster/faults.ts';
import { RealCluster } from './cluster/real-cluster.ts';
import { Follower } from './follow.ts';
import type { Job, Verdict } from './sandbox.ts';
import { Substitutions } from './substitutions.ts';

const folder = process.argv[2]!;
const { isComparison, isKept, procedure } = JSON.parse(
  readFileSync(`${folder}/job.json`, 'utf8'),
) as Job;
const cluster = new RealCluster(procedure.topology);
const substitutions = new Substitutions();
const faults = new Faults(cluster, substitutions);

const elapsed = (): string => `${process.uptime().toFixed(0)} s`;
const say = (message: string): void => console.log(`  ${message}`);
const pass = (part: string): void => say(`✓ ${part} (${elapsed()})`);
const log = (text: string): void =>
  appendFileSync(`${folder}/transcript.txt`, `${text.startsWith('##') ? '\n' : ''}${text}\n`);

async function judge(): Promise<Verdict> {
  try {
    await faults.listen();
    await cluster.start(say);
    pass('The cluster is up');
    const startS = process.uptime();
    const follower = new Follower({ cluster, faults, substitutions, isComparison, pass, log });
    await follower.follow(procedure);
    const seconds = Math.round(process.uptime() - startS);
    return { seconds, substitutions: substitutions.notes, results: follower.results };
  } catch (error) {
    await saveHostLogs();
    if (!(error instanceof LabFileError)) return { problem: (error as Error).message, output: '' };
    return { problem: error.message, line: error.line, output: error.output };
  }
}

async function saveHostLogs(): Promise<void> {
  const script = 'journalctl --no-pager; tail -v -n 100 /var/log/pods/*/*/*.log';
  for (const [name, host] of cluster.hosts) {
    writeFileSync(`${folder}/${name}.log`, (await host.attempt(script, { timeoutS: 10 })).output);
  }
}

const verdict = await judge();
writeFileSync(`${folder}/verdict.json`, JSON.stringify(verdict));
if (!isKept) process.exit();
if ('problem' in verdict) say(`✗ ${verdict.problem}`);
say('The cluster stays up until you press Ctrl+C. Enter a host with `--shell HOST`.');
