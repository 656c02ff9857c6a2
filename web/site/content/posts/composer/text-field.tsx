import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useCompletion } from './completion.tsx';
import { excessAt } from './post-length.ts';
import './text-field.css';

interface TextFieldProps {
  readonly field?: RefObject<HTMLTextAreaElement | null>;
  readonly label: string;
  /** The id of its counter. */
  readonly describedBy: string;
  readonly inReplyTo?: string | undefined;
  readonly text: string;
  readonly onText: (text: string) => void;
}

/** The text of one post. A field cannot mark a part of itself, so what is too long is marked in a copy behind it. */
export function TextField({ label, describedBy, inReplyTo, text, onText, ...props }: TextFieldProps) {
  const own = useRef<HTMLTextAreaElement>(null);
  const field = props.field ?? own;
  const completion = useCompletion(field, text, inReplyTo);
  const excess = excessAt(text);
  useGrowth(field, text);
  return (
    <>
      <div class="text-field">
        {excess !== undefined && (
          <div aria-hidden="true" dir="auto" translate={false}>
            {text.slice(0, excess)}
            <mark>{text.slice(excess)}</mark>
          </div>
        )}
        <textarea
          {...completion.attributes}
          ref={field}
          rows={1}
          dir={text === '' ? undefined : 'auto'}
          aria-label={label}
          aria-describedby={describedBy}
          aria-invalid={excess !== undefined}
          placeholder={label}
          value={text}
          onInput={(event) => {
            onText(event.currentTarget.value);
            completion.onTyped();
          }}
        />
      </div>
      {completion.list}
    </>
  );
}

/** As high as its text. */
function useGrowth(field: RefObject<HTMLTextAreaElement | null>, text: string): void {
  useEffect(() => {
    const { current } = field;
    if (!current || CSS.supports('field-sizing', 'content')) return;
    current.style.height = 'auto';
    current.style.height = `${current.scrollHeight}px`;
  }, [field, text]);
}
