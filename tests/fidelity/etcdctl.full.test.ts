import { describe, expect, it } from 'vitest';
import { comparable, isComparable } from './compare.ts';
import { knownDifferences } from './known-differences.ts';
import { readCases } from './recorded-case.ts';
import { ReferenceEtcd } from './reference-etcd.ts';

const cases = [...readCases(new URL('./etcdctl', import.meta.url)).values()];

describe('etcdctl compared with recordings of the real one', () => {
  const reference = new ReferenceEtcd();
  for (const recorded of cases) {
    const reason = knownDifferences[recorded.id];
    it(`replays the case ${recorded.id}${reason ? ` (differs: ${reason})` : ''}`, () => {
      const got = comparable(recorded, reference.run(recorded));
      expect(reference.cluster.kernel.panics).toEqual([]);
      if (!isComparable(recorded)) return;
      if (reason === undefined) expect(got).toEqual(comparable(recorded, recorded));
      else expect(got, 'it no longer differs').not.toEqual(comparable(recorded, recorded));
    });
  }

  it('matches in at least 95% of the cases', () => {
    const compared = cases.filter(isComparable);
    const same = compared.filter(({ id }) => knownDifferences[id] === undefined);
    expect(same.length / compared.length).toBeGreaterThanOrEqual(0.95);
  });
});
