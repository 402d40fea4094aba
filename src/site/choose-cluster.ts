/*
 * Selects a page's cluster from the URL, so that links preserve the choice, and defaults to the
 * first. The options are links on the page: see Topologies.astro for the playground, and
 * ChangeCluster.astro for a chapter with a second cluster.
 */
import { parseClusterName, profileOf } from '../../labs/lessons/playground/cluster-name.ts';
import { setSteps } from '../chapter/frame/frame.ts';

/** Sets the playground's topology on the lab's element, and marks its link, if it has one. */
export function chooseTopology(root: HTMLElement): void {
  const links = [...document.querySelectorAll<HTMLElement>('[data-topology]')];
  const query = new URLSearchParams(location.search);
  const asked = chooseProblem(root, query.get('problem')) ?? query.get('topology');
  const found = links.find(({ dataset }) => dataset['topology'] === asked);
  const size = found ? undefined : parseClusterName(asked ?? '');
  if (size) {
    root.dataset['lesson'] = `playground/${asked}`;
    root.dataset['profile'] = profileOf(size);
    return;
  }
  const chosen = found ?? links[0];
  if (chosen === undefined) return;
  const { profile, topology } = chosen.dataset;
  root.dataset['lesson'] = `playground/${topology}`;
  root.dataset['profile'] = profile;
  chosen.setAttribute('aria-current', 'true');
  const unknown = document.querySelector<HTMLElement>('[data-unknown-topology]');
  if (unknown !== null) unknown.hidden = asked === null || found !== undefined;
}

/** Shows the notice for a problem (see ProblemNotice.astro) and returns the topology it needs. */
function chooseProblem(root: HTMLElement, id: string | null): string | undefined {
  if (id === null) return undefined;
  const notices = [...document.querySelectorAll<HTMLElement>('[data-reproduces]')];
  const found = notices.find(({ dataset }) => dataset['reproduces'] === id);
  const shown = found?.parentElement ?? document.querySelector<HTMLElement>('[data-no-problem]');
  if (shown) shown.hidden = false;
  if (found === undefined) return undefined;
  found.hidden = false;
  root.dataset['problem'] = found.dataset['reproduction'];
  return found.dataset['needs'];
}

/**
 * Switches to the chapter's second lab if the URL asks for it. Otherwise the first lab's Next link
 * points to the second lab instead of the next chapter.
 */
export function chooseLab(root: HTMLElement): void {
  const asked = new URLSearchParams(location.search).get('lab');
  const choices = [...document.querySelectorAll<HTMLElement>('[data-lab-choice]')];
  const chosen = choices.find(({ dataset }) => dataset['labChoice'] === asked);
  if (chosen === undefined) {
    const link = choices[0]?.querySelector<HTMLAnchorElement>('[data-when=first] a');
    if (!link) return;
    root.dataset['nextHref'] = link.getAttribute('href')!;
    root.dataset['nextLabel'] = choices[0]!.dataset['labTitle'];
    return;
  }
  root.dataset['lesson'] = chosen.dataset['labChoice'];
  root.dataset['profile'] = chosen.dataset['profile'];
  if (chosen.dataset['labSteps']) setSteps(JSON.parse(chosen.dataset['labSteps']));
  for (const element of chosen.querySelectorAll<HTMLElement>('[data-when]')) {
    element.hidden = element.dataset['when'] !== 'second';
  }
}
