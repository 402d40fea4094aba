import type { EtcdSnapshot, Scene } from '../../observers/scene-shape.ts';
import type { LabView } from '../kit/definition/lesson.ts';
import { ran } from '../kit/checks/programs.ts';
import { isWriteWithoutQuorum, PUT } from './failures.ts';

/**
 * The reader must force `etcd-3` to win an election, rather than win by luck. The win is certain if
 * only one other member took part, and that member had missed the last write.
 */
export function checkRigged({ programs, scene }: LabView): string | undefined {
  const winner = memberOn(scene, 'etcd-3');
  if (winner?.role !== 'leader') return '`etcd-3` isn’t the leader.';
  const follows = (at: Scene, host: string): boolean => {
    const member = memberOn(at, host);
    return member?.leaderId === winner.memberId && member.term === winner.term;
  };
  const scenes = [...programs.map((program) => program.scene), scene];
  const voters = ['etcd-1', 'etcd-2'].filter((host) => scenes.some((at) => follows(at, host)));
  const before = programs.filter((program) => !follows(program.scene, 'etcd-3'));
  const write = before.findLast((program) => ran(program, PUT))?.scene;
  // Reject a win left over from the guided steps. They cause the same kind of election if `etcd-3`
  // happens to be the member that was left running.
  const guided = before.find(isWriteWithoutQuorum);
  if (write && guided && guided.atUs > write.atUs) {
    return '`etcd-3` won as the last member of an earlier step. Force a new election.';
  }
  // A stopped member reports no revision, so use the highest one that it reported earlier.
  const revisionOf = (host: string): number =>
    Math.max(0, ...before.map((program) => memberOn(program.scene, host)?.revision ?? 0));
  const wasBehind = (host: string): boolean =>
    write !== undefined &&
    (!memberOn(write, host) || write.links.some(({ to }) => to === host)) &&
    revisionOf(host) < revisionOf('etcd-3');
  return voters.length === 1 && voters.every(wasBehind)
    ? undefined
    : '`etcd-3` is the leader, but nothing kept the others from winning. Force a new election.';
}

function memberOn({ machines }: Scene, host: string): EtcdSnapshot | undefined {
  return machines.find(({ name }) => name === host)?.units.find(({ etcd }) => etcd)?.etcd;
}
