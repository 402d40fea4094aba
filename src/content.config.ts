import { existsSync, readFileSync } from 'node:fs';
import { defineCollection } from 'astro:content';
import { glob } from 'astro/loaders';
import { z } from 'astro/zod';
import { docsSchema, i18nSchema } from '@astrojs/starlight/schema';
import { imports } from '../package.json';
import { teamFolder, teamPages } from './curriculum/team-folder.ts';
import { findPageError } from './site/check-team-page.ts';
import { DATA_FOLDERS, slugOf } from './curriculum/page-slug.ts';
import { runbookLoader } from './runbooks/runbook-loader.ts';

/** The frontmatter fields that the course adds to Starlight's. */
const chapter = z.object({
  /** The lab shown beside the text, as a folder name in labs/lessons. */
  lab: z.string().optional(),
  /** The versions that the text was checked against, and when. */
  checked: z
    .object({
      kubernetes: z.string().optional(),
      etcd: z.string().optional(),
      on: z.coerce.date(),
    })
    .optional(),
  /** The estimated reading time, including the lab. The course's: tests/lessons/chapter-time.ts */
  minutes: z.number().int().positive().optional(),
  /** The length of a quick answer, which isn't part of the course's total. */
  answerMinutes: z.number().int().positive().optional(),
  /** The chapters of a learning path, in order. */
  path: z.array(z.string()).optional(),
  /** Lays the page out as an essay, with a list of these labels, by their anchors. */
  essayParts: z.record(z.string(), z.string()).optional(),
  /** True for a page of cards, which needs more width than text does. */
  wide: z.boolean().optional(),
});

/** The components that a team's pages can import. */
const courseFiles = Object.keys(imports).filter((name) => name.endsWith('.astro'));

const PAGE = '**/[^_]*.{md,mdx}';

/** Throws for mistakes in a team's page, because later build errors wouldn't name the file. */
function checkTeamPage(entry: string, lab: unknown): void {
  const fault = findPageError(readFileSync(entry), courseFiles) || findLabFault(lab);
  if (fault !== '') throw new Error(`${entry}: ${fault}`);
}

function findLabFault(lab: unknown): string {
  if (typeof lab !== 'string') return '';
  const [first = '', name = ''] = lab.split('/');
  const folder = first === 'team' ? `${teamFolder}/labs/${name}` : `labs/lessons/${first}`;
  if (existsSync(`${folder}/steps.ts`)) return '';
  const advice = existsSync(folder) ? ' See the upgrade steps in CHANGELOG.md.' : '';
  return `It uses the lab '${lab}', but ${folder}/steps.ts does not exist.${advice}`;
}

export const collections = {
  docs: defineCollection({
    loader: glob({
      base: '.',
      pattern: [
        `content/${PAGE}`,
        ...DATA_FOLDERS.map((data) => `!${data}`),
        `${teamPages}/${PAGE}`,
      ],
      generateId: ({ entry, data }) => {
        if (entry.startsWith(teamPages)) checkTeamPage(entry, data['lab']);
        return slugOf(entry);
      },
    }),
    schema: docsSchema({ extend: chapter }),
  }),
  runbooks: defineCollection({ loader: runbookLoader }),
  // Starlight always reads this collection. The course uses its English UI strings unchanged.
  i18n: defineCollection({ loader: () => [{ id: 'en' }], schema: i18nSchema() }),
};
