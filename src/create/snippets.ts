/* The ways to put a lab's link in a team's own docs. */

export function formatTextLink(title: string, link: string): string {
  return `[${escapeMarkdown(title)}](${link})`;
}

export function formatImageLink(title: string, image: string, link: string): string {
  return `[![${escapeMarkdown(title)}](${image})](${link})`;
}

/** Shows the lab's text as well as its cluster. */
export function toEmbedUrl(link: string): string {
  const url = new URL(link);
  url.searchParams.set('embed', 'chapter');
  return url.href;
}

/** True if the link can work only on the computer that made it. */
export function isLocalLink(link: string): boolean {
  return /^(?:(?:.+\.)?localhost|127(?:\.\d+){3}|0\.0\.0\.0|\[::1?\])$/.test(
    new URL(link).hostname,
  );
}

/** Braces are included because MDX would evaluate them, and `|` because it ends a table's cell. */
function escapeMarkdown(text: string): string {
  return text.replaceAll(/\s+/g, ' ').replaceAll(/[\\`*_[\]<>{}|&~]/g, '\\$&');
}
