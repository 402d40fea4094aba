/** A cluster's name in the menu. The diagram shows the workers, and most clusters have two. */
export function shortTitle(title: string): string {
  return title.replace(/, two workers$/, '');
}

/** The menu's button has room for only the words that tell this cluster from the others. */
export function buttonTitle(title: string): string {
  const rest = shortTitle(title).replace(
    /^Three control-plane nodes(,| in) (?=.*(etcd|load|zones))/,
    '',
  );
  return rest[0]!.toUpperCase() + rest.slice(1);
}
