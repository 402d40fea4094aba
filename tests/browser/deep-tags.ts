import type { TestDetails } from '@playwright/test';
import { isDeep } from '../depth.ts';

/** For a test that takes minutes in Firefox, and whose subject CI covers in the other engines. */
export const inFirefoxIfDeep: TestDetails = isDeep ? { tag: '@firefox' } : {};
