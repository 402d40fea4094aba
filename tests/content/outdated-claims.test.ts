// Claims that were true once. Older pages and search results still make them, so they come back.
import { globSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';

const pages = globSync('content/**/*.{md,mdx}').map((path) => ({
  path,
  text: readFileSync(path, 'utf8')
    .replace(/\]\(\S+\)/g, '')
    .replace(/\s+/g, ' '),
}));

test.each([
  {
    // https://github.com/kubernetes/kubernetes/pull/144484
    claim: 'the kubelet loses `cgroupDriver` in 1.38',
    pattern: /(?:cgroupDriver|RuntimeConfig).{0,160}(?:1\.38 or later|older than 1\.38)/,
  },
  {
    // https://github.com/kubernetes/kubernetes/pull/143833
    claim: 'a read of one object skips the watch cache in every release',
    pattern: /(?<!1\.37, a request for )one object by name.{0,40}(?:skips|goes to etcd)/,
  },
  {
    // https://github.com/cncf/curriculum
    claim: 'the CKA curriculum is older than 1.37',
    pattern: /version 1\.3[0-6]\** of the CNCF/,
  },
])('no page says that $claim', ({ pattern }) => {
  expect(pages.length).toBeGreaterThan(100);
  expect(pages.filter(({ text }) => pattern.test(text)).map(({ path }) => path)).toEqual([]);
});
