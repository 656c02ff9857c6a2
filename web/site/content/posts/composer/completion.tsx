import type { RefObject } from 'preact';
import { useEffect, useId, useLayoutEffect, useState } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { UserAvatar } from '../../../components/user-avatar.tsx';
import { completionTokenAt, type CompletionToken } from './completion-token.ts';
import { findCompletions, type Completion, type MentionScope } from './completion-options.ts';

const debounceMs = 80;

/** Adds autocomplete to a textarea, which must spread `attributes` and call `onTyped`. Focus stays in the textarea. */
export function useCompletion(field: RefObject<HTMLTextAreaElement | null>, text: string, scope: MentionScope) {
  const id = useId();
  const [token, setToken] = useState<CompletionToken>();
  const [completions, setCompletions] = useState<readonly Completion[]>([]);
  /** The selection is tracked by text, because a late response can change the order. */
  const [selected, setSelected] = useState<string>();
  const selectedIndex = completions.findIndex((completion) => completion.text === selected);
  const atCaret = () => completionTokenAt(field.current!.value, field.current!.selectionEnd);

  const reset = (next?: CompletionToken) => {
    if (!next || next.from !== token?.from || next.sign !== token.sign) setCompletions([]);
    setToken(next);
    setSelected(undefined);
  };
  const closeIfLeft = () => {
    if (token && atCaret()?.from !== token.from) reset();
  };
  useLayoutEffect(closeIfLeft, [text]);
  useLayoutEffect(() => {
    if (!token) return undefined;
    const request = new AbortController();
    const timer = setTimeout(async () => {
      // Autocomplete is optional, so ignore errors.
      const found = await findCompletions(token, scope, request.signal).catch(() => []);
      if (!request.signal.aborted) setCompletions(found);
    }, debounceMs);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [token]);
  useEffect(
    () => void document.getElementById(`${id}-${Math.max(selectedIndex, 0)}`)?.scrollIntoView({ block: 'nearest' }),
    [selectedIndex, completions.length],
  );

  const accept = (completion: Completion) => {
    const { from, to } = token!;
    field.current!.setSelectionRange(from, text[to] === ' ' ? to + 1 : to);
    // Unlike `setRangeText`, this can be undone.
    document.execCommand('insertText', false, `${completion.text} `);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // An IME uses these keys for its own candidate list. Safari signals composition only through key code 229.
    if (completions.length === 0 || event.isComposing || event.keyCode === 229 || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (event.key === 'ArrowDown') setSelected(completions[(selectedIndex + 1) % completions.length]!.text);
    else if (event.key === 'ArrowUp') setSelected(completions.at(Math.max(selectedIndex, 0) - 1)!.text);
    else if (event.key === 'Escape') reset();
    // Accept only a suggestion selected with the arrow keys. Otherwise, typing a line break would replace a word.
    else if (selectedIndex >= 0 && (event.key === 'Enter' || event.key === 'Tab')) accept(completions[selectedIndex]!);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  const isOpen = completions.length > 0;
  return {
    onTyped: () => reset(atCaret()),
    attributes: {
      'aria-autocomplete': 'list' as const,
      'aria-controls': isOpen ? id : undefined,
      'aria-activedescendant': selectedIndex >= 0 ? `${id}-${selectedIndex}` : undefined,
      onKeyDown,
      onKeyUp: closeIfLeft,
      onClick: closeIfLeft,
      onBlur: () => reset(),
    },
    list: (
      <>
        <span class="visually-hidden" aria-live="polite">
          {isOpen && t('composer.suggestionCount', { count: completions.length })}
        </span>
        {isOpen && (
          <div
            id={id}
            class="completions"
            role="listbox"
            aria-label={t('composer.suggestions')}
            onMouseDown={(event) => event.preventDefault()}
          >
            {completions.map((completion, index) => (
              <div
                key={completion.text}
                id={`${id}-${index}`}
                role="option"
                aria-selected={index === selectedIndex}
                onClick={() => accept(completion)}
              >
                {completion.handle && <UserAvatar handle={completion.handle} size="s" />}
                <bdi translate={false}>{completion.text}</bdi> <bdi>{completion.note}</bdi>
                {completion.membership && <small> {completion.membership}</small>}
              </div>
            ))}
          </div>
        )}
      </>
    ),
  };
}
