const NEWER_CURL = 'The real hosts have curl 8.14, which words this error differently from 7.88.';
const OLDER_SCALE = 'Before 1.35, kubectl scale put “no objects passed to scale” before the error.';

/** Why the simulator differs from a recording, by the recording's name and the difference's key. */
export const knownDifferences: Readonly<Record<string, Readonly<Record<string, string>>>> = {
  backup: { '31 error': NEWER_CURL },
  'essentials-single-node': { '2 error': OLDER_SCALE },
  'essentials-stacked': { '18 error': OLDER_SCALE },
};
