import { plural } from '../../../ui/plural.ts';
import { news, type Moment, type Sentence } from './sentence.ts';

/** The only DNS lookup since `sinceUs`. Several may be a loop's, which would drown out all else. */
export function describeLookup({ scene }: Moment, sinceUs: number): Sentence | undefined {
  const all = scene.cluster?.requests ?? [];
  const [lookup, request, later] = all.filter(({ atUs }) => atUs > sinceUs);
  if (!lookup?.query || lookup.result !== 'ok' || later) return undefined;
  const { host, misses = 0, pod, query } = lookup;
  const about = { kind: 'lookup' } as const;
  const lead = `CoreDNS resolved ${query}`;
  if (!pod)
    return news(
      about,
      `${host} resolved ${query} by asking CoreDNS directly`,
      'By default, only pods use it.',
    );
  if (misses > 0)
    return news(
      about,
      `Pod ${pod} tried ${misses + 1} names to resolve ${query}`,
      `It first appended ${plural(misses, 'search domain')}, and found nothing.`,
    );
  return lookup === all[0] && request?.result === 'ok' && request.service
    ? news(about, lead, 'The request reached one of the Service’s pods.')
    : undefined;
}
