import type { LabSource } from '../../../labs/host/protocol/lab-file.ts';

/** A Markdown lab that has its own page on the site, which holds it as JSON in `#lab-file`. */
export interface PublishedLab extends LabSource {
  /** The name of its progress, such as `labs/drain`, which stays the same when the file changes. */
  readonly id: string;
  /** Hides the cluster's live status until the first step passes, as an incident does. */
  readonly isStatusHidden?: boolean;
  /** The site's URL for each of the file's relative links and images, by the URL as written. */
  readonly urls?: Readonly<Record<string, string>>;
}

export function readPublishedLab(): PublishedLab | undefined {
  const json = document.getElementById('lab-file')?.textContent;
  return json ? (JSON.parse(json) as PublishedLab) : undefined;
}
