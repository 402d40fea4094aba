import { describe } from 'vitest';
import { evenLessons, testSolutions } from './test-solutions.ts';

describe.each(evenLessons)('the lab $words.id', testSolutions);
