import { firstAnswerTime } from './measures/first-answer.ts';

export const name = '/quorum/: navigation to first answered command, median of 9';
export const unit = 'ms';
export const limit = 900;

export const measure = (): Promise<number> => firstAnswerTime('quorum');
