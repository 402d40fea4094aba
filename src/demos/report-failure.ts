import { findFileUrl } from '../ui/loading/diagnose.ts';
import { loading } from '../ui/loading/report.ts';

let notice: Promise<() => void> | undefined;

/**
 * Shows the page's notice for a figure's failed download, with a button to try again.
 *
 * @param url the file to ask the server about, unless the error names one
 */
export function reportFailure(what: string, error: unknown, url: string, retry: () => void): void {
  notice = loading()?.report(what, error, { url: findFileUrl(error) ?? url, retry });
}

/** The notice is out of date once the download is tried again. */
export function withdrawFailure(): void {
  void notice?.then((close) => close());
  notice = undefined;
}
