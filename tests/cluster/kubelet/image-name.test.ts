import { expect, test } from 'vitest';
import {
  checkImageName,
  digestNameOf,
  normalizeImageName,
} from '../../../labs/cluster/kubelet/runtime/image-name.ts';

const digest = `sha256:${'0123456789abcdef'.repeat(4)}`;

test.each([
  ['nginx', 'docker.io/library/nginx:latest'],
  ['nginx:1.27', 'docker.io/library/nginx:1.27'],
  ['docker.io/library/nginx:1.27', 'docker.io/library/nginx:1.27'],
  ['team/shop', 'docker.io/team/shop:latest'],
  ['localhost:5000/shop', 'localhost:5000/shop:latest'],
  ['registry.k8s.io/pause:3.10', 'registry.k8s.io/pause:3.10'],
  [`nginx:1.27@${digest}`, `docker.io/library/nginx@${digest}`],
])('the image name %s normalizes to %s', (name, whole) => {
  expect(normalizeImageName(name)).toBe(whole);
  expect(checkImageName(name)).toBeUndefined();
});

test.each(['Nginx', 'nginx:', 'nginx image', 'nginx@sha256:12', ''])(
  'rejects the image name “%s”',
  (name) => {
    expect(checkImageName(name)).toMatch(
      /^couldn't parse image name ".*": invalid reference format/,
    );
  },
);

test('each tag has its own digest, and a digest reference maps to itself', () => {
  const name = digestNameOf('docker.io/library/nginx:1.27');
  expect(name).toMatch(/^docker\.io\/library\/nginx@sha256:[0-9a-f]{64}$/);
  expect(name).not.toBe(digestNameOf('docker.io/library/nginx:1.28'));
  expect(digestNameOf(name)).toBe(name);
});
