import { describe } from 'vitest';
import { testSeeds } from './check-seeds.ts';

describe('five etcd members hold their invariants under faults', () => testSeeds(5));
