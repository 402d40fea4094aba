/** Prefixes a path such as `/quorum/` with the site's base path. Other URLs are unchanged. */
export function linkTo(address: string): string {
  return address.startsWith('/') ? import.meta.env.BASE_URL.replace(/\/$/, '') + address : address;
}
