import type { Scene } from '../../../labs/host/protocol/protocol.ts';
import type { LessonText } from '../../../labs/lessons/kit/definition/steps.ts';
import { readScenes } from '../../figures/scenes/scene-cache.ts';
import { findCreatedWorkloads, type Vocabulary } from './find-names.ts';

/** What a lab draws in any of its steps. It reads stored scenes, and never runs the lab. */
export function readVocabulary({ id, profile, steps }: LessonText, source: string): Vocabulary {
  const scenes = [id, `${id}/start`].flatMap((key) => [
    ...(readScenes<Scene>(key)?.values() ?? []),
  ]);
  const drawn = scenes.flatMap(({ cluster }) => [
    ...(cluster?.workloads ?? []).map(({ kind, name }) => `${kind}/${name}`),
    ...(cluster?.pods ?? []).flatMap(({ name, owner }) => (owner ? [] : `Pod/${name}`)),
  ]);
  const workloads = [...new Set([...drawn, ...findCreatedWorkloads(source)])].filter(
    (subject) => !steps.some(({ culprit }) => culprit && subject.includes(culprit)),
  );
  return { isEtcdOnly: profile === 'etcd', workloads };
}
