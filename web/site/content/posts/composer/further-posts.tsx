import { useId, useLayoutEffect, useRef, useState } from 'preact/hooks';
import { t } from '../../../../base/texts.ts';
import { draftOf, saveDraft } from '../../../model/drafts.ts';
import type { MentionScope } from './completion-options.ts';
import { Counter } from './counter.tsx';
import { overflowIndex, splitIntoPosts } from './post-length.ts';
import { TextField } from './text-field.tsx';
import { postLength } from '../../../../base/site.ts';

/** Edits the posts after the first in a draft thread. To move a split, the user merges two posts and splits again at the caret. */
export function FurtherPosts({ draftKey, scope }: { readonly draftKey: string; readonly scope: MentionScope }) {
  const { text, further = [] } = draftOf(draftKey);
  const texts = [text, ...further];
  const id = useId();
  const box = useRef<HTMLDivElement>(null);
  const [caret, setCaret] = useState<{ readonly post: number; readonly at: number }>();
  const [unsplittableText, setUnsplittableText] = useState<string>();
  const fields = () => [...box.current!.closest('form')!.querySelectorAll<HTMLTextAreaElement>('.text-field textarea')];
  useLayoutEffect(() => {
    if (!caret) return;
    const field = fields()[caret.post];
    field?.focus();
    field?.setSelectionRange(caret.at, caret.at);
  }, [caret]);

  const save = ([first = '', ...others]: readonly string[]) => saveDraft(draftKey, { text: first, further: others });
  const splitAtCaret = () => {
    const all = fields();
    const field = all.find((each) => each === document.activeElement) ?? all.at(-1)!;
    const { value, selectionEnd } = field;
    const [post, at] = [all.indexOf(field), selectionEnd || value.length];
    save(texts.toSpliced(post, 1, value.slice(0, at).trimEnd(), value.slice(at).trimStart()));
    setCaret({ post: post + 1, at: 0 });
  };
  const joinWithNext = (post: number) => {
    save(texts.toSpliced(post, 2, `${texts[post]} ${texts[post + 1]}`.trim()));
    setCaret({ post, at: texts[post]!.length });
  };
  const split = () => {
    const posts = texts.flatMap((each) => splitIntoPosts(each, postLength.value));
    if (!posts.every((post) => post !== undefined)) return setUnsplittableText(texts.join());
    save(posts);
    setCaret({ post: posts.length - 1, at: posts.at(-1)!.length });
  };
  const isTooLong = texts.some((each) => overflowIndex(each, postLength.value) !== undefined);
  return (
    <div class="further-posts" ref={box}>
      {further.map((each, index) => {
        const label = t('composer.position', { number: index + 2, all: texts.length });
        return (
          <div key={index}>
            <p class="further-head">
              <b aria-hidden="true">{label}</b>
              <button type="button" onClick={() => joinWithNext(index)}>
                {each.trim() === '' ? t('common.remove') : t('composer.merge')}
              </button>
              <Counter id={`${id}-${index}`} text={each} />
            </p>
            <TextField
              label={label}
              describedBy={`${id}-${index}`}
              scope={scope}
              text={each}
              onText={(typed) => save(texts.with(index + 1, typed))}
            />
          </div>
        );
      })}
      {isTooLong && (
        <p class="error" role="alert">
          {unsplittableText === texts.join() ? t('composer.linkTooLong') : t('composer.tooLong')}
        </p>
      )}
      {texts.some((each) => each.trim() !== '') && (
        <p>
          {isTooLong && (
            <button type="button" onClick={split}>
              {t('composer.split')}
            </button>
          )}
          <button type="button" onClick={splitAtCaret}>
            {t('composer.splitHere')}
          </button>
        </p>
      )}
    </div>
  );
}
