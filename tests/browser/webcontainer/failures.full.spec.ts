// When a WebContainer fails, the page must say why and keep running the lab itself.
import { expect } from '@playwright/test';
import { readPolicy } from '../content-policy.ts';
import { LabPage } from '../lab-page.ts';
import { sampled } from '../../sampling.ts';
import { ContainerPage, test } from './container-page.ts';

/** Expects the lab to be back in the page with its state intact. */
async function expectLabIntact(lab: ContainerPage, why: RegExp): Promise<void> {
  await lab.expectInPage(why);
  await lab.runHere('echo $marker afterwards');
  await expect(lab.screen).toContainText('kept afterwards');
}

/** Expects the lab to stay usable while it waits, then advances the clock past the timeout. */
async function expectWaitThenTimeout(
  lab: ContainerPage,
  state: RegExp,
  limitMs = 10_000,
): Promise<void> {
  await expect(lab.state).toContainText(state);
  await lab.runHere('echo meanwhile');
  await expect(lab.state).toContainText(state);
  await lab.page.clock.fastForward(limitMs);
}

async function openMarked(lab: ContainerPage): Promise<void> {
  await lab.page.clock.install();
  await lab.open();
  await lab.runHere('marker=kept');
}

async function openAndAsk(lab: ContainerPage): Promise<void> {
  await openMarked(lab);
  await lab.ask();
}

test.describe('with an unreachable service', () => {
  test.use({ behavior: 'drops' });

  test('the lab keeps running in the page', async ({ double, page }) => {
    const lab = new ContainerPage(page);
    await openMarked(lab);
    await lab.press();
    await lab.expectAccessible();
    await lab.agree();
    await expectWaitThenTimeout(lab, /^The WebContainer is booting\./);
    await expectLabIntact(lab, /hasn’t started: StackBlitz is unreachable/);
    expect(double.running).toEqual([]);
    await lab.expectAccessible();
    await lab.state.getByRole('button', { name: 'Stop waiting' }).click();
    await expect(lab.state).toHaveText('');
    await lab.plus.click();
    await expect(lab.switch).toBeEnabled();
    await lab.expectAccessible();
  });
});

const siteCauses = /allowed sites of your StackBlitz API key.*Referrer-Policy: same-origin/;

test.describe('with a service that refuses the site', () => {
  test.use({ behavior: 'refuses' });

  sampled(test)('the lab stays in the page', async ({ double, page }) => {
    const lab = new ContainerPage(page);
    await openAndAsk(lab);
    await expectWaitThenTimeout(lab, /^The WebContainer is booting\./);
    await expectLabIntact(lab, /hasn’t started, although StackBlitz is reachable/);
    await expect(lab.state).toContainText('Allow third-party cookies');
    await expect(lab.state.getByRole('button', { name: 'Reload' })).toBeVisible();
    const check = lab.state.getByRole('link', { name: 'one-minute check' });
    await expect(check).toHaveAttribute('href', '/webcontainer/#check-that-it-works');
    await expect(lab.state).toContainText(siteCauses);
    expect(double.running).toEqual([]);
  });
});

/**
 * Asks for a WebContainer under an edited copy of nginx.conf's Content Security Policy. The policy
 * goes in a meta element, because Chromium doesn't let a page served by `route.fulfill` embed a
 * loopback address.
 */
async function askUnderPolicy(lab: ContainerPage, edit: (policy: string) => string): Promise<void> {
  await openMarked(lab);
  await lab.page.evaluate((content) => {
    const meta = { httpEquiv: 'Content-Security-Policy', content };
    document.head.append(Object.assign(document.createElement('meta'), meta));
  }, edit(readPolicy()));
  await lab.ask();
}

sampled(test)(
  'the reader can wait out a slow boot under nginx.conf’s security policy',
  async ({ double, page }) => {
    const { promise, resolve: finishBoot } = Promise.withResolvers<void>();
    double.bootDelay = promise;
    const lab = new ContainerPage(page);
    await askUnderPolicy(lab, (policy) => policy.replace('https://stackblitz.com', double.origin));
    await expectWaitThenTimeout(lab, /^The WebContainer is booting\./);
    // The policy blocks the connectivity check, so the page can't call the service unreachable.
    await expectLabIntact(lab, /hasn’t started\. You can keep using the lab/);
    await expect(lab.state).toContainText(siteCauses);
    finishBoot();
    await lab.expectInside();
  },
);

sampled(test)(
  'a policy that blocks the frame is reported immediately',
  async ({ double, page }) => {
    const lab = new ContainerPage(page);
    await askUnderPolicy(lab, (policy) => policy.replace(/frame-src[^;]*;/, ''));
    await expectLabIntact(lab, /Content Security Policy blocks the WebContainer/);
    await lab.state.getByRole('button', { name: 'Close' }).click();
    await lab.ask();
    await lab.expectInPage(/Content Security Policy blocks/);
    expect(double.running).toEqual([]);
  },
);

sampled(test)('a program that exits before its handshake is reported', async ({ double, page }) => {
  double.instead = { command: 'node', args: ['-e', 'console.error("no memory"); process.exit(7)'] };
  const lab = new ContainerPage(page);
  await openAndAsk(lab);
  await expectLabIntact(lab, /The lab didn’t start in the WebContainer/);
  await lab.state.getByText('Error details').click();
  await expect(lab.state).toContainText('exited with code 7');
  await expect(lab.state).toContainText('no memory');
  expect(double.running).toEqual([]);

  // A second attempt can still succeed.
  double.instead = undefined;
  await lab.ask();
  await lab.expectInside();
});

sampled(test)('a program that never sends its handshake times out', async ({ double, page }) => {
  double.instead = { command: 'node', args: ['-e', 'setInterval(() => {}, 1000)'] };
  const lab = new ContainerPage(page);
  await openAndAsk(lab);
  await expectWaitThenTimeout(lab, /^Starting the lab in the WebContainer/, 45_000);
  await expectLabIntact(lab, /The lab didn’t start in the WebContainer/);
  await expect.poll(() => double.running).toEqual([]);
});

sampled(test)(
  'the lab is restored in the page when its container dies',
  async ({ double, page }) => {
    const lab = new ContainerPage(page);
    await openAndAsk(lab);
    await lab.expectInside();
    await lab.runHere('inside=too; etcdctl put course inside; echo $((4000 + 242))');
    // Wait for the command to finish, because solving a step would interrupt it.
    await expect(lab.screen).toContainText('4242');
    await lab.solve();
    await lab.expectDone(1);
    double.killLab();
    await lab.expectInPage(/The WebContainer stopped/);
    await lab.expectDone(1);
    await lab.runHere('echo $marker $inside; etcdctl get course');
    await expect(lab.screen).toContainText(/kept too.*course.*inside/s);
    await expect(lab.lab.getByRole('tab', { name: 'WebContainer' })).toHaveCount(0);
    await expect.poll(() => double.running).toEqual([]);
  },
);

sampled(test)(
  'a reload stops the container, and starts the lab in the page again',
  async ({ double, page }) => {
    const lab = new ContainerPage(page);
    await openAndAsk(lab);
    await lab.expectInside();
    await page.reload();
    await lab.expectPrompt();
    await lab.expectOffer('open');
    await expect.poll(() => double.running).toEqual([]);
  },
);

sampled(test)('a page that isn’t cross-origin isolated says so under +', async ({ page }) => {
  await page.route('**/quorum/', async (route) => {
    const response = await route.fetch();
    const headers = { ...response.headers() };
    delete headers['cross-origin-opener-policy'];
    delete headers['cross-origin-embedder-policy'];
    await route.fulfill({ response, headers });
  });
  const lab = new ContainerPage(page);
  await lab.open();
  await lab.plus.click();
  await expect(lab.switch).toContainText('this site doesn’t send the headers');
  await expect(lab.switch).toBeDisabled();
  await lab.switch.press('Enter');
  await expect(lab.switch, 'the menu stays open').toBeFocused();
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

// pages.full.spec.ts checks that no page makes a third-party request on load.
for (const lesson of sampled(['quorum', 'stacked'], { ci: 1 })) {
  test(`${lesson} contacts no other origin until the reader agrees to it`, async ({
    baseURL,
    double,
    page,
  }) => {
    const foreignRequests: string[] = [];
    await page.route('**/*', (route) => {
      const { origin } = new URL(route.request().url());
      if (origin === baseURL) return route.continue();
      foreignRequests.push(origin);
      return route.abort();
    });
    const lab = new LabPage(page);
    await lab.open(`/${lesson}/`);
    await lab.solve();
    await lab.expectDone(1);
    const container = new ContainerPage(page);
    await container.press();
    expect(foreignRequests).toEqual([]);
    await container.agree();
    await expect.poll(() => foreignRequests).toEqual([double.origin]);
  });
}
