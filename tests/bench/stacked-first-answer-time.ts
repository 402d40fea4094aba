import { firstAnswerTime } from './measures/first-answer.ts';

export const name = '/stacked/: navigation to first answered command, median of 9';
export const unit = 'ms';
export const limit = 1_600;

export const measure = (): Promise<number> => firstAnswerTime('stacked');
