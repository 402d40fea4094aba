/* What a path knows about each page of the site. `--labs` adds a team's to /pages.json. */
import { fetchFromSite } from '../course.ts';
import type { LabOutline } from '../outline.ts';

export interface SitePage {
  readonly title: string;
  /** Including its labs. */
  readonly minutes?: number | undefined;
  /** Only those that have steps. */
  readonly labs?: readonly LabOutline[];
  /** The id of one of the course's incidents. A Markdown incident has `labs` instead. */
  readonly incident?: string;
  readonly isIncident?: true;
  readonly difficulty?: string;
}

/** By URL path, without the site's base path: `/quorum/`. */
export type SitePages = Readonly<Record<string, SitePage>>;

let loading: Promise<SitePages> | undefined;

export function loadSitePages(): Promise<SitePages> {
  loading ??= fetchFromSite('/pages.json').then((response) => response.json());
  loading.catch(() => (loading = undefined));
  return loading;
}
