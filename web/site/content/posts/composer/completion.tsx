import type { RefObject } from 'preact';
import { useEffect, useId, useLayoutEffect, useState } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { UserAvatar } from '../../../components/user-avatar.tsx';
import { completionTokenAt } from './completion-token.ts';
import type { CompletionToken } from './completion-token.ts';
import { findCompletions } from './completion-options.ts';
import type { Completion } from './completion-options.ts';

/** Who types fast asks once. */
const pauseMs = 80;

/** Completes what is typed in `field`, which takes `attributes` and calls `onTyped`. The focus never leaves it. */
export function useCompletion(field: RefObject<HTMLTextAreaElement | null>, text: string, parentId: string | undefined) {
  const id = useId();
  const [begun, setBegun] = useState<CompletionToken>();
  const [offers, setOffers] = useState<readonly Completion[]>([]);
  /** By its text, since a late answer may change the order. */
  const [chosen, setChosen] = useState<string>();
  const at = offers.findIndex((offer) => offer.text === chosen);
  const atCaret = () => completionTokenAt(field.current!.value, field.current!.selectionEnd);

  const begin = (next?: CompletionToken) => {
    if (!next || next.from !== begun?.from || next.sign !== begun.sign) setOffers([]);
    setBegun(next);
    setChosen(undefined);
  };
  const closeIfLeft = () => {
    if (begun && atCaret()?.from !== begun.from) begin();
  };
  useLayoutEffect(closeIfLeft, [text]);
  useLayoutEffect(() => {
    if (!begun) return undefined;
    const request = new AbortController();
    const timer = setTimeout(async () => {
      // One can write without offers.
      const found = await findCompletions(begun, parentId, request.signal).catch(() => []);
      if (!request.signal.aborted) setOffers(found);
    }, pauseMs);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [begun]);
  useEffect(() => void document.getElementById(`${id}-${Math.max(at, 0)}`)?.scrollIntoView({ block: 'nearest' }), [at, offers.length]);

  const take = (offer: Completion) => {
    const { from, to } = begun!;
    field.current!.setSelectionRange(from, text[to] === ' ' ? to + 1 : to);
    // Unlike `setRangeText`, this can be undone.
    document.execCommand('insertText', false, `${offer.text} `);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    // An input method has these keys for its own list. Safari says so by the code alone.
    if (offers.length === 0 || event.isComposing || event.keyCode === 229 || event.ctrlKey || event.metaKey || event.shiftKey) return;
    if (event.key === 'ArrowDown') setChosen(offers[(at + 1) % offers.length]!.text);
    else if (event.key === 'ArrowUp') setChosen(offers.at(Math.max(at, 0) - 1)!.text);
    else if (event.key === 'Escape') begin();
    // Only what an arrow key chose: else the end of a line would replace a word.
    else if (at >= 0 && (event.key === 'Enter' || event.key === 'Tab')) take(offers[at]!);
    else return;
    event.preventDefault();
    event.stopPropagation();
  };

  const isOpen = offers.length > 0;
  return {
    onTyped: () => begin(atCaret()),
    attributes: {
      'aria-autocomplete': 'list' as const,
      'aria-controls': isOpen ? id : undefined,
      'aria-activedescendant': at >= 0 ? `${id}-${at}` : undefined,
      onKeyDown,
      onKeyUp: closeIfLeft,
      onClick: closeIfLeft,
      onBlur: () => begin(),
    },
    list: (
      <>
        <span class="unseen" aria-live="polite">
          {isOpen && t('composer.suggestionCount', { count: offers.length })}
        </span>
        {isOpen && (
          <div id={id} class="offers" role="listbox" aria-label={t('composer.suggestions')} onMouseDown={(event) => event.preventDefault()}>
            {offers.map((offer, index) => (
              <div key={offer.text} id={`${id}-${index}`} role="option" aria-selected={index === at} onClick={() => take(offer)}>
                {offer.handle && <UserAvatar handle={offer.handle} size="s" />}
                <bdi translate={false}>{offer.text}</bdi> <bdi>{offer.note}</bdi>
              </div>
            ))}
          </div>
        )}
      </>
    ),
  };
}
