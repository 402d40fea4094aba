/** A cluster's name in the menu. The diagram shows the workers, and most clusters have two. */
export function shortTitle(title: string): string {
  return title.replace(/, two workers$/, '');
}
