// A lab's steps.ts declares each task together with its check. A page needs only the text, so the
// browser's bundle gets that as plain data, and the checks stay in the lab's worker.
// For /stacked/, that's one file of about 3 kB gzipped, instead of a dozen with 25 kB.
import { createRequire } from 'node:module';
import { normalizePath, type Plugin } from 'vite';
import { teamAlias } from '../team-alias.mjs';

const COURSE_STEPS = /\/labs\/lessons\/(?!landing\/|playground\/)[^/]+\/steps\.ts$/;

export function lessonText(): Plugin {
  return {
    name: 'quorate:lesson-text',
    apply: 'build',
    enforce: 'pre',
    applyToEnvironment: ({ name }) => name === 'client',
    load: {
      filter: { id: [COURSE_STEPS, `${normalizePath(teamAlias['#team'])}/labs/*/steps.ts`] },
      handler(id) {
        const { designs, words } = createRequire(import.meta.url)(id) as Record<string, unknown>;
        return Object.entries({ words, designs })
          .filter(([, value]) => value !== undefined)
          .map(([name, value]) => `export const ${name} = ${JSON.stringify(value)};`)
          .join('\n');
      },
    },
  };
}
