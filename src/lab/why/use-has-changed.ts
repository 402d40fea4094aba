import { useEffect, useMemo, useState } from 'preact/hooks';
import type { Scene, WhyAnswer } from '../../../labs/host/protocol/protocol.ts';
import { componentsOf } from '../../../labs/observers/account/components.ts';
import type { LabSession } from '../session/lab-session.ts';

/** Whether the cluster may have changed since the lab gave this answer. */
export function useHasChanged(session: LabSession, answer: WhyAnswer): boolean {
  const scene = session.scene.value;
  const now = useMemo(() => scene && healthKey(scene), [scene]);
  const then = useMemo(() => now, [answer]);
  const [outdated, setOutdated] = useState<WhyAnswer>();
  // A scene doesn't show every repair, such as one to a Role. Evidence only reads.
  useEffect(() => {
    const handleCommand = (line: string): void => {
      if (!answer.links.some(({ evidence }) => evidence?.command === line.trim()))
        setOutdated(answer);
    };
    session.onCommand.add(handleCommand);
    return () => session.onCommand.delete(handleCommand);
  }, [answer]);
  // What the cluster does next can't outdate an answer about the past.
  return (answer.asOfUs === undefined && now !== then) || outdated === answer;
}

/** Leaves out what changes in a cluster at rest, such as Raft indexes and recent requests. */
export function healthKey(scene: Scene): string {
  const { nodes, pods, services, storage, workloads } = scene.cluster ?? {};
  const hosts = scene.machines.map(({ closedPorts, disk, isOn }) => [closedPorts, disk, isOn]);
  const objects = [nodes, pods, services, storage, workloads];
  return JSON.stringify([componentsOf(scene), scene.links, scene.skippedUs, hosts, objects]);
}
