import { describe } from 'vitest';
import { testSeeds } from './check-seeds.ts';

describe('three etcd members hold their invariants under faults', () => testSeeds(3));
