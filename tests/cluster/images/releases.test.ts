import { expect, it } from 'vitest';
import { extraCatalogue } from '../../../labs/cluster/images/extra/index.ts';

it.each([
  ['nginx:1.14.2', true],
  ['nginx:1.14.3', false],
  ['nginx:1.161', false],
  ['nginx:1.27.999', false],
  ['nginx:1.27-alpine-slim', true],
  ['nginx:1.27.3-alpine3.20', true],
  ['nginx:1.27-bookworm', true],
  ['nginx:1.27-alpnie', false],
  ['nginx:1.27-musl', false],
  ['busybox:1.36-musl', true],
  ['alpine:3.20-alpine', false],
])('the image %s exists in the simulated registry: %s', (image, expected) => {
  expect(extraCatalogue.find(`docker.io/library/${image}`) !== undefined).toBe(expected);
});
