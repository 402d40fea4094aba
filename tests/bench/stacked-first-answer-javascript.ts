import { firstAnswerKilobytes } from './measures/first-answer.ts';

export const name = '/stacked/: gzipped JavaScript before the first answer';
export const unit = 'kB';
export const limit = 620;

export const measure = (): Promise<number> => firstAnswerKilobytes('stacked');
