/* Starlight's sidebar, and the place of a team's pages in it. */
import type { AreaName } from './areas.ts';
import { parts } from './parts.ts';

/**
 * Sorts pages as Starlight's sidebar does: by `sidebar.order`, then by name. A folder takes the
 * lowest order of its pages.
 */
export function sortPages<T extends { readonly id: string }>(
  pages: readonly T[],
  orderOf: (page: T) => number | undefined,
): T[] {
  const places = (id: string): string[] =>
    id.split('/').map((_, at, names) => names.slice(0, at + 1).join('/'));
  const first = new Map<string, number>();
  for (const page of pages) {
    const order = orderOf(page) ?? Number.MAX_VALUE;
    for (const place of places(page.id)) {
      first.set(place, Math.min(order, first.get(place) ?? Number.MAX_VALUE));
    }
  }
  return pages.toSorted((a, b) => {
    const others = places(b.id);
    const at = places(a.id).findIndex((place, index) => place !== others[index]);
    // A folder's index page comes before the other pages in it.
    if (at === -1) return -1;
    const [one, other] = [places(a.id)[at] ?? '', others[at] ?? ''];
    return (first.get(one) ?? 0) - (first.get(other) ?? 0) || (one < other ? -1 : 1);
  });
}

/** Inserts the team's section after the chapters, just before the paths. */
export function withTeamSection<T extends { readonly label: string }>(
  course: readonly T[],
  team: T,
): T[] {
  const at = course.findIndex(({ label }) => label === 'Paths');
  return course.toSpliced(at, 0, team);
}

/**
 * Builds Starlight's sidebar config: a group for each area, of which site/route-data.ts keeps one.
 * Starlight expands the section that contains the current page.
 *
 * @param team the label and directory of the team's pages, if there are any
 */
export function sidebarOf(team?: {
  readonly label: string;
  readonly directory: string;
}): SidebarGroup[] {
  const group = (label: string, items: SidebarItem[]): SidebarGroup[] =>
    items.length > 0 ? [{ label, items, collapsed: true }] : [];
  const course = parts.map(({ area, isFlat, label, pages }) => ({
    area,
    label,
    items: isFlat ? [...pages] : group(label, [...pages]),
  }));
  const own = team ? group(team.label, [{ autogenerate: { directory: team.directory } }]) : [];
  const sections = withTeamSection(course, { area: 'learn', label: '', items: own });
  const itemsOf = (name: AreaName): SidebarItem[] =>
    sections.flatMap<SidebarItem>(({ area, items }) => (area === name ? items : []));
  return [...new Set(parts.map(({ area }) => area))].flatMap((name) => group(name, itemsOf(name)));
}

interface SidebarGroup {
  label: string;
  items: SidebarItem[];
  collapsed: boolean;
}

type SidebarItem = string | SidebarGroup | { autogenerate: { directory: string } };
