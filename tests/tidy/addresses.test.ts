import { describe, expect, test } from 'vitest';
import { addressesOf, checkKept, listDiagrams } from '../../scripts/release/addresses.mjs';
import { readReleased } from '../../scripts/release/released/files.ts';
import { parsePage, readPages } from '../../scripts/build/built-site.mjs';
import { readBase } from '../../scripts/build/site-base.mjs';

describe('URLs and anchors are permanent', () => {
  const listed = readReleased('addresses.txt');

  test('every listed address still resolves', () => {
    expect(checkKept(listed, readPages())).toEqual([]);
  });

  test('every address on the site is listed (npm run record adds new ones)', () => {
    const unlisted = addressesOf(readPages()).filter((address) => !listed.includes(address));
    expect(unlisted).toEqual([]);
  });

  test('every diagram file is listed, even one that no page links to', () => {
    const diagrams = listed.filter((address) => address.startsWith('/diagrams/'));
    expect(listDiagrams().toSorted(), 'Is the build current?').toEqual(diagrams.toSorted());
  });

  test('the list has no duplicates', () => {
    expect(listed.filter((line, index) => listed.indexOf(line) !== index)).toEqual([]);
  });
});

describe('the permanence check', () => {
  const moved = `<meta http-equiv="refresh" content="0;url=${readBase()}quorum/">`;
  const ring = `<meta http-equiv="refresh" content="0;url=${readBase()}ring/">`;
  const pages = [
    parsePage('/quorum/', '<main><h2 id="majority">Majority</h2><a id="why"></a></main>'),
    parsePage('/etcd/quorum/', moved),
    parsePage('/ring/', ring),
  ];

  test('accepts a page, a heading, a retained ID and a redirect', () => {
    const kept = ['/quorum/', '/quorum/#majority', '/quorum/#why', '/etcd/quorum/#majority'];
    expect(checkKept(kept, pages)).toEqual([]);
  });

  test('accepts an anchor that a redirect forwards itself', () => {
    const merged = parsePage('/raft/', `${moved}<a id="votes" href="/quorum/#why"></a>`);
    const listed = ['/raft/#votes', '/raft/#gone'];
    expect(checkKept(listed, [...pages, merged])).toEqual(['/raft/#gone']);
  });

  test('reports a missing page, a missing anchor and a redirect loop', () => {
    const lost = ['/raft/', '/quorum/#gone', '/etcd/quorum/#gone', '/ring/'];
    expect(checkKept(lost, pages)).toEqual(lost);
  });

  test('reports a diagram whose file is gone', () => {
    const lost = ['/diagrams/presenting/gone.png', '/diagrams/quorum/gone.svg'];
    expect(checkKept(lost, pages)).toEqual(lost);
  });

  test('does not list redirect pages', () => {
    expect(addressesOf(pages)).toEqual(['/quorum/', '/quorum/#majority']);
  });

  test("a team's pages and incidents aren't listed", () => {
    const own = ['/team/pager/', '/incidents/team/outage/'];
    expect(addressesOf(own.map((address) => ({ ...pages[0]!, address })))).toEqual([]);
  });
});
