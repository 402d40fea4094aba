import type { Task } from '../../../../cluster/kernel/index.ts';
import { alignTabs, textStyle } from '../../../tab-writer.ts';
import { DescribePage } from '../describe/page.ts';
import { describeTemplate } from '../describe/template.ts';
import { Failure } from '../../cli/failure.ts';
import { objectName } from '../../printers/output.ts';
import { CHANGE_CAUSE } from '../../objects/record.ts';
import type { Session } from '../../client/session.ts';
import { findRollouts } from './find-rollouts.ts';
import { findRevisions, type RolloutRevision } from './versions.ts';

/** Source: rollout_history.go; polymorphichelpers/history.go */
export function* history(session: Session): Task<number | Failure> {
  const { process } = session;
  const client = yield* session.client();
  if (client instanceof Failure) return client;
  const found = yield* findRollouts(session, client, 'history');
  if (found instanceof Failure) return found;
  const wanted = Number(session.text('revision'));
  for (const { object } of found) {
    const versions = yield* findRevisions(client, object);
    if (versions instanceof Failure) return versions;
    const name = objectName(object);
    if (wanted === 0) {
      yield* process.print(`${name} \n${formatVersions(versions)}\n`);
      continue;
    }
    const version = versions.get(wanted);
    if (!version) return new Failure(`unable to find the specified revision`);
    const { metadata, spec } = version.template;
    const cause = object.kind === 'Deployment' && version.metadata.annotations?.[CHANGE_CAUSE];
    const shown = cause ? { annotations: { ...metadata?.annotations, [CHANGE_CAUSE]: cause } } : {};
    const page = new DescribePage(process.wallUs);
    describeTemplate(page, { metadata: { ...metadata, ...shown }, spec });
    yield* process.print(`${name} with revision #${wanted}\n${page.finish()}\n`);
  }
  return 0;
}

function formatVersions(versions: ReadonlyMap<number, RolloutRevision>): string {
  if (versions.size === 0) return 'No rollout history found.';
  const rows = [...versions].map(([number, { metadata }]) => {
    return `${number}\t${metadata.annotations?.[CHANGE_CAUSE] || '<none>'}\n`;
  });
  return alignTabs(`REVISION\tCHANGE-CAUSE\n${rows.join('')}`, textStyle);
}
