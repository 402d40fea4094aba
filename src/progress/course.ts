/* The outline of the course that build-course.ts builds, including a team's additions. */
import type { IncidentSummary } from '../../labs/host/protocol/incident.ts';
import { linkTo } from '../link-to.ts';
import type { LabOutline } from './outline.ts';

export interface Chapter {
  readonly slug: string;
  readonly title: string;
  /** Its shorter name in the sidebar. */
  readonly label: string;
  readonly minutes?: number | undefined;
  /** The labs that finish it. Empty for a page that's only read. */
  readonly labs: readonly LabOutline[];
  /** The text of each `##` heading, by id. */
  readonly headings: Readonly<Record<string, string>>;
}

export interface CoursePart {
  readonly label: string;
  readonly chapters: readonly Chapter[];
  /** The last name in its checkpoint's URL: `essentials`. */
  readonly checkpoint?: string | undefined;
}

export type CourseIncident = Pick<
  IncidentSummary,
  'id' | 'title' | 'difficulty' | 'causeCount' | 'assumes'
>;

export interface Course {
  readonly parts: readonly CoursePart[];
  /** From easy to hard. */
  readonly incidents: readonly CourseIncident[];
  /** Added by `--labs`, for the on-call check. */
  readonly markdownIncidents?: readonly CourseIncident[];
}

export async function fetchFromSite(path: string): Promise<Response> {
  const response = await fetch(linkTo(path)).catch(() => undefined);
  // The notice about a failed load finds the cause from the URL in this message.
  if (!response?.ok) throw new Error(`Could not load ${location.origin}${linkTo(path)}`);
  return response;
}

let loading: Promise<Course> | undefined;

export function loadCourse(): Promise<Course> {
  return (loading ??= fetchFromSite('/course.json').then((response) => response.json()));
}

export function findChapter({ parts }: Course, slug: string): Chapter | undefined {
  return parts.flatMap(({ chapters }) => chapters).find((chapter) => chapter.slug === slug);
}

/** `scheduler` for `/scheduler/#resource-requests`. */
export function slugOfStep(step: string): string {
  return step.split('#')[0]!.slice(1, -1);
}

export function isInPart({ chapters }: CoursePart, step: string): boolean {
  return chapters.some(({ slug }) => slug === slugOfStep(step));
}
