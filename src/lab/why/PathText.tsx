/* Text that wraps between words and after a path's slashes, but not within a name. */
import { splitCodeSpans } from '../../ui/code-span.ts';

/** A longer name may not fit on a line, so it has to wrap anywhere. */
const NAME_MAX_CHARACTERS = 28;

export function PathCode({ code }: { code: string }) {
  const pieces = code.split(/(\s+)|(?<=\S[/=,])/).filter(Boolean);
  return (
    <code>
      {pieces.map((piece) =>
        piece.trim() === '' ? (
          piece
        ) : (
          <>
            {piece.length > NAME_MAX_CHARACTERS ? piece : <span class="q-why-name">{piece}</span>}
            {/[/=,]$/.test(piece) && <wbr />}
          </>
        ),
      )}
    </code>
  );
}

/** A browser would break `cp-1` after its hyphen. */
function keepNamesWhole(text: string) {
  return text
    .split(/(\w+(?:-\w+)+)/)
    .map((piece, at) =>
      at % 2 === 0 || piece.length > NAME_MAX_CHARACTERS ? (
        piece
      ) : (
        <span class="q-why-name">{piece}</span>
      ),
    );
}

/** Plain text in which backticks mark code. */
export default function PathText({ text }: { text: string }) {
  return (
    <>
      {splitCodeSpans(text).map((part, at) =>
        at % 2 === 0 ? keepNamesWhole(part) : <PathCode code={part} />,
      )}
    </>
  );
}
