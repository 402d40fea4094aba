import type { StarlightRouteData } from '@astrojs/starlight/route-data';
import { areaOf } from '../../curriculum/chapters.ts';

/** The slug of the header link that leads to a page. The front page and the 404 page have none. */
export function currentLinkOf({ id }: StarlightRouteData): string | undefined {
  if (['', 'index', '404'].includes(id)) return undefined;
  return id === 'progress' ? id : areaOf(id);
}
