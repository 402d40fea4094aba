/* Builds the outline in course.ts from the pages and incidents. */
import { render, type CollectionEntry } from 'astro:content';
import { isCheckpoint, isFromTeam } from '../curriculum/chapters.ts';
import { listIncidents } from '../curriculum/incidents/catalogue.ts';
import type { Chapter, Course } from './course.ts';
import { outlineLabs } from './chapter-labs.ts';
import { groupLabs } from './status.ts';
import { readSections } from '../curriculum/sections.ts';

type Page = CollectionEntry<'docs'>;

async function outlineChapter(page: Page): Promise<Chapter> {
  const headings = (await render(page)).headings.filter(({ depth }) => depth === 2);
  return {
    slug: page.id,
    title: page.data.title,
    label: page.data.sidebar.label ?? page.data.title,
    minutes: page.data.minutes,
    labs: groupLabs(await outlineLabs(page))[0]!,
    headings: Object.fromEntries(headings.map(({ slug, text }) => [slug, text])),
  };
}

let outline: Promise<Course> | undefined;

export function outlineCourse(): Promise<Course> {
  return (outline ??= readCourse());
}

async function readCourse(): Promise<Course> {
  const isChapter = ({ data, id }: Page): boolean => data.minutes !== undefined || isFromTeam(id);
  const parts = await Promise.all(
    (await readSections()).map(async ({ label, pages }) => ({
      label,
      chapters: await Promise.all(pages.filter(isChapter).map(outlineChapter)),
      checkpoint: pages.find(({ id }) => isCheckpoint(id))?.id.split('/')[1],
    })),
  );
  const slugs = parts.flatMap(({ chapters }) => chapters.map(({ slug }) => slug));
  for (const { assumes, id } of listIncidents()) {
    const unknown = assumes.find((slug) => !slugs.includes(slug));
    if (unknown)
      throw new Error(`The incident '${id}' assumes '${unknown}', which isn't a chapter.`);
  }
  return {
    parts: parts.filter(({ chapters }) => chapters.length > 0),
    incidents: listIncidents().map(({ id, title, difficulty, causeCount, assumes }) => ({
      id,
      title,
      difficulty,
      causeCount,
      assumes,
    })),
  };
}
