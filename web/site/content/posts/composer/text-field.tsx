import type { RefObject } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import { useCompletion } from './completion.tsx';
import type { MentionScope } from './completion-options.ts';
import { overflowIndex } from './post-length.ts';
import './text-field.css';
import { postLength } from '../../../../base/site.ts';

interface TextFieldProps {
  readonly field?: RefObject<HTMLTextAreaElement | null>;
  readonly label: string;
  /** The id of the character counter. */
  readonly describedBy: string;
  readonly scope?: MentionScope;
  readonly text: string;
  readonly onText: (text: string) => void;
}

/** The textarea for one post. A textarea cannot style part of its text, so a copy behind it highlights the excess. */
export function TextField({ label, describedBy, scope = {}, text, onText, ...props }: TextFieldProps) {
  const own = useRef<HTMLTextAreaElement>(null);
  const field = props.field ?? own;
  const completion = useCompletion(field, text, scope);
  const excess = overflowIndex(text, postLength.value);
  useAutoHeight(field, text);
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

/** Grows the textarea with its content in browsers without `field-sizing`. */
function useAutoHeight(field: RefObject<HTMLTextAreaElement | null>, text: string): void {
  useEffect(() => {
    const { current } = field;
    if (!current || CSS.supports('field-sizing', 'content')) return;
    current.style.height = 'auto';
    current.style.height = `${current.scrollHeight}px`;
  }, [field, text]);
}
