// Listens to a real screen reader, in the deep set only. by-ear.full.spec.ts needs none.
import { chromiumArgs } from '../../scripts/test/browsers/chromium.mjs';
import { sampled } from '../sampling.ts';
import { expect, test } from './fixtures.ts';
import { LabPage } from './lab-page.ts';
import { findOnPath, HOW_TO_INSTALL, isOrcaInstalled, Orca } from './orca.ts';

for (const screenReader of sampled(['Orca'])) {
  if (!isOrcaInstalled()) {
    console.warn(`To listen to ${screenReader} too, run: ${HOW_TO_INSTALL}`);
    continue;
  }

  test('Orca speaks the help, the output and the task', async ({ baseURL, playwright }) => {
    test.slow();
    const orca = new Orca();
    const expectSpeech = (pattern: RegExp) => expect.poll(() => orca.speech).toMatch(pattern);
    try {
      await orca.start();
      await expectSpeech(/Screen reader on/);
      await using browser = await playwright.chromium.launch({
        executablePath: findOnPath('chromium')!,
        headless: false,
        args: [...chromiumArgs, '--force-renderer-accessibility'],
        env: orca.env,
      });
      const lab = new LabPage(await browser.newPage());
      lab.pressesEachKey = true;
      await lab.open(`${baseURL}/essentials/control-plane/`);
      orca.focusBrowser();
      await lab.terminal('workstation').focus();
      await expectSpeech(/To hear the output, press Alt\+Shift\+S/);
      await lab.page.keyboard.press('Alt+Shift+S');
      await expectSpeech(/Screen reader mode is on/);
      await lab.run('kubectl get nodes');
      await expectSpeech(/cp-1, Ready[^]*Task 1 is done/);
      await lab.page.keyboard.press('Alt+Shift+D');
      await expectSpeech(/What’s wrong/);
    } finally {
      orca.stop();
    }
  });
}
