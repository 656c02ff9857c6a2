import { t } from '../../../../base/texts.ts';
import { graphemesLeft, graphemesMax } from './post-length.ts';

/** Shows a post's length as a ring, and the remaining characters when it nears the limit. */
export function Counter({ id, text }: { readonly id: string; readonly text: string }) {
  const left = graphemesLeft(text);
  const part = Math.min(1, (graphemesMax - left) / graphemesMax);
  const state = left < 0 ? 'over' : left <= 50 ? 'near' : '';
  return (
    <span class={`counter ${state}`}>
      <span id={id} class={left <= 50 ? '' : 'visually-hidden'}>
        <bdi dir="ltr">{left}</bdi>
        <span class="visually-hidden"> {t('composer.remaining')}</span>
      </span>
      <svg viewBox="0 0 24 24" aria-hidden="true">
        <circle cx="12" cy="12" r="9" />
        <circle cx="12" cy="12" r="9" pathLength={100} stroke-dasharray={`${part * 100} 100`} transform="rotate(-90 12 12)" />
      </svg>
    </span>
  );
}
