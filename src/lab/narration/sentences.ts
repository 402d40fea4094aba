/* All that describes a cluster. Nothing is described during a boot, so this loads after it. */
export { describeCluster, eventsBetween } from './model/index.ts';
export { SentenceSpeech } from './sentence-speech.ts';
