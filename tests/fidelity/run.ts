/*
 * Replays recordings of the real programs in the lab's shell, in order, on the topology that they
 * were recorded on. See `USAGE`, and README.md for the method.
 *
 * Prints the cases that differ and how many match. Exits with 1 if a case differs but isn't listed
 * in known-differences.ts, or is listed but matches.
 */
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { comparable, isComparable } from './compare.ts';
import { knownDifferences, knownDifferences36 } from './known-differences.ts';
import { replayKubeadm } from './kubeadm/replay.ts';
import { readCases, type RecordedCase } from './recorded-case.ts';
import { RealKubectl } from './real-kubectl.ts';
import { ReferenceEtcd } from './reference-etcd.ts';
import { ReferenceKubectl } from './reference-kubectl.ts';

const references = {
  etcdctl: () => new ReferenceEtcd(),
  'etcdctl-3.6': () => new ReferenceEtcd('3.6'),
  kubectl: () => new ReferenceKubectl(),
};

const USAGE = `Usage: npm run fidelity -- etcdctl|etcdctl-3.6|kubectl|kubeadm --cases DIR [OPTIONS]

  --cases DIR      Recordings of the real program: one JSON file per command, like those in
                   tests/shell/kubectl/recorded/. The complete set isn't in this repository, and a
                   part of it won't do, because each command runs on what the earlier ones left.
                   npm test replays the recordings that are here.
  --out DIR        Writes the lab's output there in the same format, to compare the two.
  --with PROGRAM   Runs the commands with this real kubectl, against the lab's API server.
`;

function refuse(why: string): never {
  process.stderr.write(`${why}\n\n${USAGE}`);
  process.exit(2);
}

function readArguments() {
  const text = { type: 'string' } as const;
  try {
    return parseArgs({ allowPositionals: true, options: { cases: text, out: text, with: text } });
  } catch (error) {
    return refuse((error as Error).message);
  }
}

const { positionals, values } = readArguments();
const [suite = ''] = positionals;
if (suite !== 'kubeadm' && !Object.hasOwn(references, suite))
  refuse('Name the program to compare.');
if (values.cases === undefined) refuse(`This needs a folder of recordings of the real ${suite}.`);
if (!existsSync(values.cases)) refuse(`No such directory: ${values.cases}`);
if (suite === 'kubeadm') {
  replayKubeadm(values.cases);
  process.exit(0);
}
const cases = readCases(values.cases);
if (cases.size === 0) refuse(`${values.cases} has no recordings.`);

const reference = values.with
  ? await RealKubectl.start(values.with)
  : references[suite as keyof typeof references]();
if (values.out) mkdirSync(values.out, { recursive: true });
const all = { compared: 0, matched: 0 };
for (const [file, recorded] of cases) {
  const { stdout, stderr, code, seconds } = await reference.run(recorded);
  const got = { ...recorded, stdout, stderr, code, seconds };
  if (values.out) writeFileSync(`${values.out}/${file}`, `${JSON.stringify(got, null, 1)}\n`);
  if (isComparable(recorded)) judge(recorded, got);
}
process.stdout.write(`matched ${share(all)}\n`);
if (reference instanceof RealKubectl) reference.close();

function judge(recorded: RecordedCase, got: RecordedCase): void {
  const { id } = recorded;
  const [left, right] = [recorded, got].map((of) => JSON.stringify(comparable(recorded, of)));
  const isSame = left === right;
  all.compared++;
  if (isSame) all.matched++;
  const reason = (suite === 'etcdctl-3.6' ? knownDifferences36 : knownDifferences)[id];
  // Known differences describe the lab's kubectl, so with a real kubectl (`--with`) a listed case
  // may match.
  if (isSame && (reason === undefined || values.with)) return;
  const verdict = isSame ? `matches, but is listed as different: ${reason}` : (reason ?? 'differs');
  process.stdout.write(`${id}: ${verdict}\n`);
  if (isSame || reason === undefined) process.exitCode = 1;
}

function share({ compared, matched }: typeof all): string {
  const percent = ((100 * matched) / Math.max(1, compared)).toFixed(1);
  return `${matched} of ${compared} (${percent} %)`;
}
