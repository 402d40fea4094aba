/* The areas in the site's header. Each has a landing page at its slug, and a sidebar of its own. */

export const areas = [
  { slug: 'learn', label: 'Learn', contents: 'Essentials, answers and chapters' },
  { slug: 'practice', label: 'Practice', contents: 'Incidents, rehearsals and review' },
  { slug: 'tools', label: 'Tools', contents: 'Playground, designer and lab editor' },
  { slug: 'reference', label: 'Reference', contents: 'Errors, runbooks and components' },
] as const;

/** `about` is the pages that the footer links to. */
export type AreaName = (typeof areas)[number]['slug'] | 'about';
