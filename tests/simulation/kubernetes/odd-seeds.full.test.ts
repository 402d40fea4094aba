import { describe } from 'vitest';
import { testSeeds } from './check-seeds.ts';

describe('an HA cluster holds its invariants under faults', () => testSeeds(1));
