import type { Task } from '../../../../cluster/kernel/index.ts';
import { Failure } from '../../cli/failure.ts';
import type { Session } from '../../client/session.ts';
import { findDrafts, sendDrafts } from './containers.ts';

/** `kubectl set image deployment/web nginx=nginx:1.28`. Source: set_image.go */
export function* setImage(session: Session): Task<number | Failure> {
  const pairs = session.args.filter((word) => word.includes('='));
  const named = session.args.filter((word) => !word.includes('='));
  if (pairs.length === 0) return new Failure('at least one image update is required');
  const images = new Map(pairs.map((pair) => pair.split(/=(.*)/s) as [string, string]));
  const drafts = yield* findDrafts(session, named);
  if (drafts instanceof Failure) return drafts;
  for (const { containers } of drafts) {
    for (const [name, image] of images) {
      const meant = containers.filter((one) => name === '*' || name === one.name);
      if (meant.length === 0) return new Failure(`unable to find container named "${name}"`);
      for (const container of meant) container.image = image;
    }
  }
  const failed = 'failed to patch image update to pod template:';
  return yield* sendDrafts(session, drafts, 'image updated', { failed });
}
