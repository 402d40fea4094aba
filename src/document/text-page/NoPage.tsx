import { linkTo } from '../../link-to.ts';
import LinkProblem, { type LinkProblemProps } from '../markdown/LinkProblem.tsx';

/** What /page/ shows without a file that it can read. */
export default function NoPage(props: LinkProblemProps) {
  return (
    <>
      <LinkProblem {...props} />
      <p>
        A Markdown list of links is a path through the course, and a link to this page can carry the
        whole file. <a href={linkTo('/create/')}>Write one</a> for your team.
      </p>
    </>
  );
}
