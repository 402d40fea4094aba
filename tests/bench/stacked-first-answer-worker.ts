import { firstAnswerKilobytes, isWorkerScript } from './measures/first-answer.ts';

export const name = '/stacked/: gzipped JavaScript before the first answer, worker only';
export const unit = 'kB';
export const limit = 500;

export const measure = (): Promise<number> => firstAnswerKilobytes('stacked', isWorkerScript);
