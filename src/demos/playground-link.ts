import { DEMO_BUILD, type DemoRecord } from '../../labs/host/protocol/demo.ts';
import { writeLink } from '../lab/session/records/lab-link.ts';
import { RECORD_FORMAT } from '../lab/session/records/record-format.ts';

/** An ordinary link to a shared lab, in which the playground at `page` replays a demo's run. */
export function linkToRun(page: string, cluster: string, run: DemoRecord): Promise<string> {
  const { endUs, seed } = run;
  // A recorded move has all of its inputs from the first frame on, even those that follow a pause.
  const inputs = run.record.filter(({ atUs }) => atUs <= endUs);
  const head = { format: RECORD_FORMAT, build: DEMO_BUILD, stamp: '', passed: [] } as const;
  const record = { head: { ...head, count: inputs.length, endUs, seed }, inputs };
  return writeLink(page, `playground/${cluster}`, record);
}
