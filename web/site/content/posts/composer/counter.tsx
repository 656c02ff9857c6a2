import { t } from '../../../../base/texts.ts';
import { graphemesLeft } from './post-length.ts';
import { postLength } from '../../../../base/site.ts';

/** Shows a post's length as a ring, and the remaining characters when it nears the limit. */
export function Counter({ id, text }: { readonly id: string; readonly text: string }) {
  const left = graphemesLeft(text, postLength.value);
  const part = Math.min(1, 1 - left / postLength.value);
  const state = left < 0 ? 'over' : left <= 50 ? 'near' : '';
  return (
    <span class={`counter ${state}`}>
      {left <= 50 && (
        <bdi dir="ltr" aria-hidden="true">
          {left}
        </bdi>
      )}
      <span id={id} class="visually-hidden">
        {t(left < 0 ? 'composer.overLimit' : 'composer.remaining', { count: Math.abs(left) })}
      </span>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="9" />
        <circle cx="12" cy="12" r="9" pathLength={100} stroke-dasharray={`${part * 100} 100`} transform="rotate(-90 12 12)" />
      </svg>
    </span>
  );
}
