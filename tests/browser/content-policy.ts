import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { dist } from '../../scripts/site/built-site.mjs';

export function readPolicy(): string {
  const config = readFileSync(`${dist}nginx.conf`, 'utf8');
  return /Content-Security-Policy "([^"]+)"/.exec(config)![1]!;
}

/**
 * Applies the Content Security Policy in dist/nginx.conf to every response.
 *
 * @returns A list that collects console errors as they occur.
 */
export async function enforcePolicy(page: Page): Promise<string[]> {
  const policy = readPolicy();
  const errors: string[] = [];
  page.on('console', (message) => {
    if (message.type() === 'error') errors.push(message.text());
  });
  await page.route('**/*', async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers(), 'content-security-policy': policy };
    await route.fulfill({ response, headers });
  });
  return errors;
}
