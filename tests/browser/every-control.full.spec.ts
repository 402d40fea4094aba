// Uses every control of a Kubernetes lab in one visit, so that each runs against the state the
// others left behind. A new control fails this test until one of the steps below uses it.
import type { Locator } from '@playwright/test';
import { sampled } from '../sampling.ts';
import { trackControls, type ControlScope } from './control-tracker.ts';
import { expect } from './fixtures.ts';
import { useTeamPage } from './team-pages/use-team-page.ts';
import { useFiles } from './use-files.ts';
import { ContainerPage, test } from './webcontainer/container-page.ts';
import { answerReview } from './review.ts';

test.use({
  behavior: 'refuses',
  permissions: ['clipboard-read', 'clipboard-write'],
  actionTimeout: 30_000,
});

const scope: ControlScope = {
  within: '[data-lab], .q-frame-foot',
  // why.full.spec.ts uses Why? and the controls in its answer.
  // Present leaves the page, so present.full.spec.ts has it.
  except: '.q-frame-foot a, .q-why-button, [data-present-link]',
  repeated: {
    clock: '.q-clock-menu > button',
    terminal: '.xterm textarea',
    'terminal tab': '[role=tab]',
    'host menu item': '.q-host-menu [role=menuitem]',
    'directory entry': '.q-file-list button',
    'parent directory': '.q-file-path button',
    'diagram shape': '[data-target]',
    'inspector link': '.q-inspector dd button',
    'request row': '.q-requests-row',
    'request cause filter': '.q-requests-only input',
    'embed start': '.q-embed-starts input',
    'rewind list item': '.q-action',
    'previous run': '.q-runs button:first-child',
    'previous run’s Delete': '.q-runs button:last-child',
  },
};

sampled(test)('every control of a Kubernetes lab works', async ({ double, page }) => {
  await useTeamPage(page, 'leases');
  // It has over a hundred steps, and each has its own timeout.
  test.setTimeout(600_000);
  const { rendered, used } = await trackControls(page, scope);
  const lab = new ContainerPage(page);
  await lab.open('/leases/');
  await expectDiagram(lab);

  await test.step('steps and hints', () => useSteps(lab));
  await test.step('rewind', () => useTimeline(lab));
  await test.step('requests', () => useRequests(lab));
  await test.step('inside', () => useInside(lab));
  await test.step('queue', () => useQueue(lab));
  await test.step('layout', () => useLayout(lab));
  await test.step('clock', () => useClock(lab));
  await test.step('inspector', () => useInspector(lab));
  await test.step('faults', () => useFaults(lab));
  await test.step('calendar', () => useCalendar(lab));
  await test.step('start over', () => startOver(lab));
  await test.step('sharing', () => useSharing(lab));
  await test.step('phone layout', () => usePhoneLayout(lab));
  await test.step('WebContainer', () => useContainerDialog(lab));
  expect(double.running).toEqual([]);

  expect(rendered).toContain('dialog: Start over');
  const unused = [...rendered].filter((name) => !used.has(name) && !transient.includes(name));
  expect(unused, 'controls that this test never used').toEqual([]);
});

/** Controls that only appear while a lab loads. Tested in reload.full and loading.full.spec.ts. */
const transient = ['Start over instead', 'Input for HOST (loading)'];

function button({ lab }: ContainerPage, name: string | RegExp): Locator {
  return lab.getByRole('button', { name, exact: true });
}

async function toggleOn(control: Locator): Promise<void> {
  await control.click();
  await expect(control).toHaveAttribute('aria-pressed', 'true');
}

function readClipboard({ page }: ContainerPage): Promise<string> {
  return page.evaluate(() => navigator.clipboard.readText());
}

async function expectDiagram(lab: ContainerPage): Promise<void> {
  for (const name of ['cp-1', 'worker-2']) await expect(lab.machine(name)).toBeVisible();
  await expect(lab.picture).toContainText('3 of 3 API servers');
}

async function useSteps(lab: ContainerPage): Promise<void> {
  for (const name of ['Hint', 'Next hint', 'Next hint']) await button(lab, name).click();
  await expect(lab.steps).toContainText('Hint 3 of 3');
  await button(lab, 'Hide hint').click();
  await expect(lab.steps).not.toContainText('Hint 3 of 3');
  await lab.turn('Next');
  await expect(lab.steps).toContainText('Move the etcd leader');
  // A check says what's missing only once the reader has done something.
  const missing = lab.steps.getByText(/look up the ID of cp-2’s etcd member\.$/);
  await expect(missing).toHaveCount(0);
  await lab.turn('Back');
  await lab.solve();
  await lab.expectDone(1);
  await lab.expectLastLine(/root@workstation:~#$/);
  await lab.continueToNextStep();
  await expect(missing).toBeVisible();
  await expect(lab.foot).toContainText('2 of');
  await lab.turn('Next');
  await lab.steps.getByRole('button', { name: /^Skip/ }).click();
}

async function useTimeline(lab: ContainerPage): Promise<void> {
  // The handle can't stop between two actions at the same time, so the clock's menu lists one.
  await lab.pause();
  await expect(lab.lab.locator('.q-countdown')).toHaveCount(0);
  for (const checked of [false, true]) {
    await lab.shape('power/worker-2').click();
    await expect(lab.shape('power/worker-2')).toBeChecked({ checked });
  }
  await button(lab, 'Resume').click();
  await lab.runHere('echo rewound');
  const rewind = async (): Promise<void> => {
    await lab.openClock();
    await button(lab, 'Look back').click();
    await expect(lab.handle).toBeFocused();
    await lab.lab.getByRole('checkbox', { name: 'Whole run' }).check();
    await lab.handle.press('Home');
    await button(lab, 'Rewind to here').click();
  };
  await lab.handle.click();
  await button(lab, 'Back to now').click();
  await expect(lab.handle).toHaveAttribute('aria-valuetext', /^Now/);
  // A rewind replays in a new worker. Stalling its download leaves time to cancel.
  const worker = /worker[^/]*\.js$/;
  await lab.page.route(worker, () => undefined, { times: 1 });
  await lab.openClock();
  await lab.lab.getByRole('toolbar', { name: 'Rewind' }).getByRole('button').last().click();
  await button(lab, 'Cancel').click();
  await expect(lab.screen).toContainText('rewound');
  await lab.page.unroute(worker);

  await rewind();
  await expect(lab.lab).toContainText(/Restored to \d/, { timeout: 60_000 });
  await expect(lab.screen).not.toContainText('rewound');
  await lab.expectPrompt();
  await expectDiagram(lab);

  await lab.openClock();
  await button(lab, 'Previous runs').click();
  await lab.lab.getByRole('button', { name: /^Delete the run/ }).click();
  await button(lab, 'Cancel').click();
  await lab.lab.getByRole('dialog').getByRole('button', { name: 'Close' }).click();
  await lab.openClock();
  await button(lab, 'Previous runs').click();
  await lab.lab.locator('.q-runs button').first().click();
  await expect(lab.screen).toContainText('rewound', { timeout: 60_000 });
  await expectDiagram(lab);

  await lab.expectProgress('Rewinding the lab', () => button(lab, 'Undo').click());
  await expect(lab.lab).toContainText('Undid echo rewound', { timeout: 60_000 });
  await lab.expectPrompt();
  await expect(lab.screen).not.toContainText('rewound');
  await lab.expectDone(1);

  await lab.openClock();
  await button(lab, 'Previous runs').click();
  await lab.lab.getByRole('button', { name: /^Delete the run/ }).click();
  await button(lab, 'Delete for good').click();
  await expect(lab.lab.getByRole('dialog')).toContainText('There are no previous runs.');
  await lab.page.keyboard.press('Escape');
}

async function useInside(lab: ContainerPage): Promise<void> {
  await lab.runHere('kubectl create deployment a --image=nginx --replicas=2; sleep 3');
  await lab.shape('component/cp-1/etcd').press('Enter');
  await button(lab, 'Look inside').click();
  await expect(lab.stage).toContainText('deployment/a');
  for (const name of ['Previous moment', 'Next moment', 'Replay slowly'])
    await button(lab, name).click();
  // The replay moves on every few seconds, so stop it before looking for a particular moment.
  const start = 'just before your action';
  await expect(lab.stage).not.toContainText(start);
  await button(lab, 'Stop').click();
  await expect(async () => {
    await button(lab, 'Previous moment').press('Enter');
    await expect(lab.stage).toContainText(start, { timeout: 500 });
  }).toPass({ intervals: [0], timeout: 30_000 });
  await button(lab, 'Next moment').click();
  await expect(lab.stage).toContainText('The write reaches');
  for (const name of ['API server', 'etcd', 'Controllers', 'Service rules', 'Kubelet', 'Scheduler'])
    await lab.stage.getByRole('radio', { name }).click();
  const [first] = await lab.stage.getByRole('combobox').selectOption({ index: 0 });
  await expect(lab.stage.getByRole('caption')).toContainText(first!);
  await lab.lab.getByRole('tab', { name: 'Architecture' }).click();
  await lab.runHere('kubectl delete deployment a');
}

async function useRequests(lab: ContainerPage): Promise<void> {
  await button(lab, /^Trace$/).click();
  await button(lab, 'Close trace').click();
  const pane = lab.lab.getByRole('region', { name: 'Requests' });
  const rows = pane.locator('.q-requests-row');
  await lab.lab.getByRole('tab', { name: 'Requests' }).click();
  await expect(pane).toBeVisible();
  await lab.runHere('kubectl create cm a');
  await pane.getByRole('searchbox').fill('configmaps');
  await expect(rows.first()).toContainText('configmaps');
  await toggleOn(button(lab, 'Freeze list'));
  const causeFilter = pane.getByRole('checkbox', { name: 'Only requests' });
  await causeFilter.uncheck();
  await rows.filter({ hasText: 'POST' }).first().click();
  await button(lab, 'Show only its requests').click();
  await expect(causeFilter).toBeChecked();
  await button(lab, 'Copy').click();
  await expect.poll(() => readClipboard(lab)).toContain('configmaps');
  await button(lab, 'Clear').click();
  await expect(rows).toHaveCount(0);
  await pane.getByRole('checkbox', { name: 'Raft' }).check();
  await lab.lab.getByRole('tab', { name: 'Architecture' }).click();
  await lab.openTerminal('cp-1');
  await lab.expectPrompt('cp-1');
  await useFiles(lab);
  await lab.lab.getByRole('tab', { name: 'workstation' }).click();
}

async function useQueue(lab: ContainerPage): Promise<void> {
  await lab.terminal('workstation').focus();
  await lab.type('cat');
  const run = lab.page.locator('q-run[data-command]').last();
  await run.getByRole('button', { name: /^Run/ }).dispatchEvent('click');
  const queue = lab.lab.getByRole('region', { name: 'Queue' });
  await expect(queue).toContainText((await run.getAttribute('data-command'))!);
  await button(lab, 'Clear queue').click();
  await expect(queue).toBeHidden();
  await lab.terminal('workstation').press('Control+c');
  await lab.expectLastLine(/\^C\s+root@workstation:~#$/);
}

async function useLayout(lab: ContainerPage): Promise<void> {
  await toggleOn(button(lab, 'Maximize terminal'));
  await expect(lab.stage).toBeHidden();
  await button(lab, 'Maximize terminal').click();
  await expectDiagram(lab);
  await lab.openMore();
  for (const name of ['Narrower text', 'Wider text', 'Shorter diagram', 'Taller diagram']) {
    const before = await lab.stage.boundingBox();
    await button(lab, name).click();
    expect(await lab.stage.boundingBox(), name).not.toEqual(before);
  }
  await button(lab, /^Resize panes/).click();
  for (const separator of await lab.lab.locator('.q-separator').all()) {
    const before = await separator.getAttribute('aria-valuenow');
    await separator.press('Home');
    await expect(separator).not.toHaveAttribute('aria-valuenow', before!);
    await separator.press('Enter');
  }
}

async function useClock(lab: ContainerPage): Promise<void> {
  await lab.openClock();
  for (const speed of [60, 10, 1]) await toggleOn(button(lab, `Speed ${speed}×`));
  await lab.pause();
  await lab.openClock();
  const before = await lab.clock.textContent();
  await button(lab, 'Skip 10 s').last().click();
  await expect(lab.clock).not.toHaveText(before!);
  await button(lab, 'Resume').click();

  await lab.terminal('workstation').focus();
  await lab.type('kubectl wait node/cp-1 --for=delete --timeout=1h');
  const countdown = lab.lab.getByRole('timer', { name: 'Fast-forwarding' });
  await lab.openClock();
  await expect(countdown).toContainText('left');
  await lab.lab.getByRole('checkbox', { name: 'Fast-forward' }).uncheck();
  await expect(countdown).toBeHidden();
  await lab.terminal('workstation').press('Control+c');
}

async function useCalendar(lab: ContainerPage): Promise<void> {
  await lab.openClock();
  await button(lab, 'Jump +30 days').click();
  await expect(lab.clock).toContainText('2 Dec 2026');
}

async function useInspector(lab: ContainerPage): Promise<void> {
  await lab.lab.getByRole('tab', { name: 'Architecture' }).click();
  await lab.shape('component/worker-1/kubelet').click();
  await lab.inspector.getByRole('button', { name: 'worker-1', exact: true }).click();
  await lab.inspector.getByRole('button', { name: 'kubelet', exact: true }).click();
  await expect(lab.inspector).toHaveAccessibleName('kubelet on worker-1');
  await lab.inspector.getByRole('button', { name: 'Run', exact: true }).click();
  await expect(lab.screen).toContainText(/worker-1 kubelet\[\d+\]/);
  await lab.terminal('workstation').press('Control+c');
  await button(lab, 'Back').click();
  await button(lab, 'Close inspector').click();
}

async function useFaults(lab: ContainerPage): Promise<void> {
  const link = lab.shape('connection/cp-1/etcd/cp-2/etcd');
  const [worker, member] = [lab.machine('worker-1'), lab.shape('component/cp-3/etcd')];
  const faults: [target: Locator, action: string, command: string][] = [
    [worker, 'Cordon', 'kubectl cordon'],
    [worker, 'Uncordon', 'kubectl uncordon'],
    [worker, 'Drain', 'kubectl drain'],
    [worker, 'Partition from cp-1', 'iptables -A'],
    [worker, 'Reconnect to cp-1', 'iptables -D INPUT'],
    [link, 'Add 100 ms delay', 'delay 100ms'],
    [link, 'Drop 30% of packets', 'loss 30%'],
    [link, 'Block cp-1 → cp-2 only', 'iptables -A INPUT'],
    [link, 'Partition', 'iptables -A OUTPUT'],
    [link, 'Restore network', 'iptables -D INPUT'],
    [member, 'Freeze etcd', 'pkill -STOP'],
    [member, 'Unfreeze etcd', 'pkill -CONT'],
    [member, 'Kill etcd', 'pkill -KILL'],
    [lab.shape('component/cp-2/etcd'), 'Remove member', 'member remove'],
    [member, 'Stop etcd', 'manifests/etcd.yaml'],
    [member, 'Start etcd', '/root/etcd.yaml'],
    [worker, 'Fill disk', 'fallocate'],
    [worker, 'Slow down disk', 'fio'],
    [worker, 'Repair disk', 'rm -f'],
    [worker, 'Power off', 'power off'],
    [worker, 'Power on', 'power on'],
    [worker, 'Reboot', 'reboot'],
  ];
  // The sentence soon replaces a fault's notice, so record every text that the status line shows.
  const notices = await lab.lab.locator('.q-status').evaluateHandle((status) => {
    const texts: string[] = [];
    const options = { subtree: true, childList: true, characterData: true };
    new MutationObserver(() => texts.push(status.textContent)).observe(status, options);
    return texts;
  });
  for (const [target, action, command] of faults) {
    await lab.perform(target, action);
    if (command.startsWith('kubectl')) await expect(lab.screen).toContainText(command);
    else
      await expect
        .poll(() => notices.evaluate((texts) => texts.splice(0).join()))
        .toContain(command);
  }
  for (let toggles = 0; toggles < 2; toggles++) {
    await lab.openMore();
    await button(lab, 'Full width').click();
  }
}

async function startOver(lab: ContainerPage): Promise<void> {
  const answer = async (name: string): Promise<void> => {
    await lab.openMore();
    await button(lab, 'Start over').click();
    await expect(button(lab, 'Keep going')).toBeFocused();
    const deletes = lab.lab.getByRole('checkbox', { name: /^Delete this run/ });
    await expect(deletes).not.toBeChecked();
    await deletes.check();
    await lab.lab.getByRole('dialog').getByRole('button', { name }).click();
    await expect(button(lab, 'More')).toHaveAttribute('aria-expanded', 'false');
  };
  await answer('Keep going');
  await lab.expectDone(1);
  await answer('Start over');
  await expect(lab.progress).toHaveAccessibleName(/^0 of/);
  await expect(lab.screen).not.toContainText('kubectl create');
  await lab.expectPrompt();
  await expectDiagram(lab);
}

async function useSharing(lab: ContainerPage): Promise<void> {
  await lab.runHere('echo shared');
  await lab.openMore();
  const readerMode = lab.lab.getByRole('checkbox', { name: 'Screen reader mode' });
  await readerMode.check();
  await expect(lab.terminal('workstation')).toHaveAccessibleDescription(/mode is on/);
  await readerMode.uncheck();
  for (const name of ['Terminal output as text', 'Diagram as text']) {
    await button(lab, name).press('Enter');
    await lab.page.locator('.q-text-dialog').getByRole('button', { name: 'Close' }).click();
  }
  await lab.openMore();
  const download = lab.page.waitForEvent('download');
  await button(lab, 'Download diagram as SVG').click();
  expect((await download).suggestedFilename()).toBe('leases-architecture.svg');
  await button(lab, /^Copy the code/).click();
  await answerReview(lab.page, 'Copy the code');
  await expect.poll(() => readClipboard(lab)).toMatch(/^<iframe src="\S+embed=lab#lab=/);
  await lab.lab.getByRole('radio', { name: 'The beginning' }).check();
  await expect.poll(() => readClipboard(lab)).toContain('/leases/?embed=lab"');
  await button(lab, /^Copy a link/).click();
  await answerReview(lab.page, 'Copy the link');
  await expect.poll(() => readClipboard(lab)).toContain('#lab=');
  const buffer = Buffer.from(await readClipboard(lab));
  if (buffer.length > 2_000) await button(lab, /^Download it as a file/).click();
  await lab.lab
    .getByLabel('Open a file')
    .setInputFiles({ name: 'leases.lab.txt', mimeType: 'text/plain', buffer });
  await button(lab, 'Open it').click();
  await expect(lab.screen).toContainText('echo shared', { timeout: 60_000 });
  await expectDiagram(lab);
  await button(lab, 'Close').click();
  await expect(lab.lab.locator('.q-record')).toHaveCount(0);
  await lab.page.reload();
  await button(lab, 'Make this my lab').click({ timeout: 60_000 });
  await expect(lab.lab).toContainText('This is now your lab.', { timeout: 60_000 });
  await lab.page.goto('/leases/#lab=damaged');
  await expect(lab.lab.getByRole('alert')).toContainText('damaged');
  await lab.lab.getByRole('link', { name: 'Back to my lab' }).click();
  await lab.expectPrompt();
}

async function usePhoneLayout(lab: ContainerPage): Promise<void> {
  await lab.page.setViewportSize({ width: 390, height: 844 });
  await button(lab, 'Open the lab').dispatchEvent('click');
  await expect(lab.steps).toBeVisible();
  const before = await lab.steps.getByRole('heading').innerText();
  await button(lab, 'Next step').click();
  await expect(lab.steps.getByRole('heading')).not.toHaveText(before);
  await button(lab, 'Previous step').click();
  await expect(lab.steps.getByRole('heading')).toHaveText(before);
  await lab.show('Diagram');
  await expectDiagram(lab);
  await lab.show('Terminal');
  await button(lab, 'Arrow up').click();
  await lab.expectLastLine(/# echo shared$/);
  for (const key of ['Arrow down', 'Hyphen', 'Slash', 'Pipe']) await button(lab, key).click();
  await lab.expectLastLine(/# -\/\|$/);
  await button(lab, 'Control C').click();
  await lab.expectLastLine(/#$/);
  await lab.terminal('workstation').pressSequentially('kubect');
  await button(lab, 'Tab').click();
  await lab.expectLastLine(/# kubectl$/);
  await toggleOn(button(lab, 'Ctrl'));
  await button(lab, 'Esc key').click();
  await expect(button(lab, 'Ctrl')).toHaveAttribute('aria-pressed', 'false');
  await button(lab, 'Back to the text').click();
  await expect(lab.screen).toBeHidden();
  await lab.page.setViewportSize({ width: 1400, height: 900 });
}

async function useContainerDialog(lab: ContainerPage): Promise<void> {
  await lab.press();
  await lab.page.getByRole('dialog').getByRole('button', { name: 'Cancel' }).click();
  await expect(lab.plus).toHaveAttribute('aria-expanded', 'false');
  await expect(lab.plus).toBeFocused();
  await lab.press();
  const opened = lab.page.context().waitForEvent('page');
  await lab.lab
    .getByRole('link', { name: 'Features, requirements' })
    .click({ modifiers: ['ControlOrMeta'] });
  await expect(await opened).toHaveURL('/webcontainer/');
  await lab.agree();
  await expect(lab.state).toContainText('The WebContainer is booting');
}
