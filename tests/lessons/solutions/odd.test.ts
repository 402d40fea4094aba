import { describe } from 'vitest';
import { oddLessons, testSolutions } from './test-solutions.ts';

describe.each(oddLessons)('the lab $words.id', testSolutions);
