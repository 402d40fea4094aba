import type { ComponentChildren } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import { readSeed, shuffle } from '../../questions/option-order.ts';
import type { Question } from '../question.ts';
import Text from './Text.tsx';

/** The answer of a reader who would rather not guess. */
const UNKNOWN = -1;

export interface AnswerProps {
  /** Varies the order, so that a reader can't learn an answer by its position. */
  seed: number;
  /** The index of the option, once the reader has answered. */
  answer: number | undefined;
  onAnswer: (option: number, isRight: boolean) => void;
  /** Shown after the verdict. */
  children: ComponentChildren;
}

type Props = AnswerProps & Pick<Question, 'ask' | 'options' | 'order' | 'right'>;

/** A question that takes one answer, and then explains it. */
export default function Options(props: Props) {
  const { answer, ask, children, onAnswer, options, order, right, seed } = props;
  const [selected, setSelected] = useState<number>();
  const verdict = useRef<HTMLDivElement>(null);
  const isAnswered = answer !== undefined;
  useLayoutEffect(() => {
    verdict.current?.focus({ preventScroll: true });
    verdict.current?.scrollIntoView({ block: 'nearest' });
  }, [isAnswered]);
  const submit = (event: Event): void => {
    event.preventDefault();
    onAnswer(selected!, selected === right);
  };
  const markOf = (at: number) => (at === right ? 'right' : at === answer ? 'wrong' : undefined);
  return (
    <form
      class="choice q-options"
      data-verdict={isAnswered ? markOf(answer) : ''}
      onSubmit={submit}
    >
      <fieldset disabled={isAnswered}>
        <legend>
          <Text text={ask} />
        </legend>
        {(order ?? shuffle([...options.keys()], seed + readSeed() + ask)).map((at) => (
          <label key={at} data-mark={isAnswered ? markOf(at) : undefined}>
            <input
              type="radio"
              name="option"
              required
              checked={at === (answer ?? selected)}
              onChange={() => setSelected(at)}
            />
            <Text text={options[at]!.text} />
          </label>
        ))}
      </fieldset>
      {isAnswered ? (
        <div class="verdict" ref={verdict} tabIndex={-1}>
          <Verdict answer={answer} options={options} right={right} />
          {children}
        </div>
      ) : (
        <p class="q-row">
          <button type="submit" class="primary">
            Check
          </button>
          <button type="button" onClick={() => onAnswer(UNKNOWN, false)}>
            I don’t know
          </button>
        </p>
      )}
    </form>
  );
}

function Verdict({
  answer,
  options,
  right,
}: Pick<Props, 'options' | 'right'> & { answer: number }) {
  const chosen = options[answer];
  return (
    <>
      {chosen && (
        <p>
          <strong>{answer === right ? 'Right.' : 'No.'}</strong> <Text text={chosen.why} />
        </p>
      )}
      {answer !== right && <RightAnswer {...options[right]!} />}
    </>
  );
}

/** The option ends its line, because a period added after code would look like part of it. */
function RightAnswer({ text, why }: Question['options'][number]) {
  return (
    <p>
      <b>
        Answer: <Text text={text} />
      </b>
      <br />
      <Text text={why} />
    </p>
  );
}
