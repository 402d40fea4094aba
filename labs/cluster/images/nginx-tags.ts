import type { Tags } from './catalogue.ts';

/** releases.ts has the other numbered tags. */
export const nginxTags: Tags = {
  '1.27.5': ['1.27.5', '1.27', '1.27-alpine'],
  '1.28.0': [
    '1.28.0',
    '1.28',
    '1.28-alpine',
    'stable',
    'stable-alpine',
    'stable-alpine-slim',
    'stable-perl',
  ],
  '1.29.6': [
    '1.29.6',
    '1.29',
    '1.29-alpine',
    'alpine',
    'latest',
    '1',
    '1-alpine',
    'alpine-slim',
    'perl',
    'mainline',
    'mainline-alpine',
    'mainline-alpine-slim',
  ],
};
