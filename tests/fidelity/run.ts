/*
 * Runs recorded cases in the lab's shell, in their order, on the reference topology that they were
 * recorded on, and writes what it got beside them, in the same shape:
 *
 *     npm run fidelity -- etcdctl|kubectl --cases DIR --out DIR
 *
 * `kubeadm --cases DIR` replays recordings of kubeadm instead: see kubeadm/replay.ts.
 *
 * With `--with PROGRAM` a real kubectl runs them, against the lab's API server.
 *
 * It prints the cases that differ, with the reason where one is known, and how many match; it ends
 * with 1 where a difference has no reason, or a reason no difference.
 */
import { mkdirSync, writeFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { comparable, isComparable } from './compare.ts';
import { differing } from './differing.ts';
import { replayKubeadm } from './kubeadm/replay.ts';
import { readCases, type RecordedCase } from './recorded-case.ts';
import { RealKubectl } from './real-kubectl.ts';
import { ReferenceEtcd } from './reference-etcd.ts';
import { ReferenceKubectl } from './reference-kubectl.ts';
import { partOf } from './waiting.ts';

const references = {
  etcdctl: () => new ReferenceEtcd(),
  kubectl: () => new ReferenceKubectl(),
};

const { positionals, values } = parseArgs({
  allowPositionals: true,
  options: { cases: { type: 'string' }, out: { type: 'string' }, with: { type: 'string' } },
});
const [suite = ''] = positionals;
if (suite === 'kubeadm' && values.cases !== undefined) {
  replayKubeadm(values.cases);
  process.exit(0);
}
if (!(suite in references) || values.cases === undefined || values.out === undefined) {
  const suites = Object.keys(references).join('|');
  process.stderr.write(`usage: npm run fidelity -- ${suites} --cases DIR --out DIR\n`);
  process.exit(2);
}

const reference = values.with
  ? await RealKubectl.start(values.with)
  : references[suite as keyof typeof references]();
mkdirSync(values.out, { recursive: true });
const all = { compared: 0, matched: 0 };
const ready = { compared: 0, matched: 0 };
for (const [file, recorded] of readCases(values.cases)) {
  const { stdout, stderr, code, seconds } = await reference.run(recorded);
  const got = { ...recorded, stdout, stderr, code, seconds };
  writeFileSync(`${values.out}/${file}`, `${JSON.stringify(got, null, 1)}\n`);
  if (isComparable(recorded)) judge(recorded, got);
}
process.stdout.write(`matched ${share(all)}\n`);
if (reference instanceof RealKubectl) reference.close();
if (ready.compared < all.compared) {
  process.stdout.write(`matched ${share(ready)} of those that wait for no other part\n`);
}

function judge(recorded: RecordedCase, got: RecordedCase): void {
  const { id } = recorded;
  const [left, right] = [recorded, got].map((of) => JSON.stringify(comparable(recorded, of)));
  const isSame = left === right;
  const part = partOf(id);
  for (const count of part === undefined ? [all, ready] : [all]) {
    count.compared++;
    if (isSame) count.matched++;
  }
  const reason = differing[id] ?? (part && `waits for ${part}`);
  // The reasons are those of the lab's own kubectl: the real one may do better.
  if (isSame && (reason === undefined || values.with)) return;
  const said = isSame ? `matches, and is listed: ${reason}` : (reason ?? 'differs');
  process.stdout.write(`${id}: ${said}\n`);
  if (isSame || reason === undefined) process.exitCode = 1;
}

function share({ compared, matched }: typeof all): string {
  const percent = ((100 * matched) / Math.max(1, compared)).toFixed(1);
  return `${matched} of ${compared} (${percent} %)`;
}
