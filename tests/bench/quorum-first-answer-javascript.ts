import { firstAnswerKilobytes } from './measures/first-answer.ts';

export const name = '/quorum/: gzipped JavaScript before the first answer';
export const unit = 'kB';
export const limit = 380;

export const measure = (): Promise<number> => firstAnswerKilobytes('quorum');
