import { useEffect, useId, useRef, useState } from 'preact/hooks';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';
import { showToast } from '../../../ui/toast.tsx';
import { mutateOnce } from '../../model/mutate.ts';
import { setAccentColorMutation } from './appearance.generated.ts';

const defaultColor = '#0b666b';

export function AccentField({ initial }: { readonly initial: string | null }) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [color, setColor] = useState(initial);
  const queue = useRef({ wanted: initial, saved: initial, done: Promise.resolve() }).current;

  // Some color pickers report every step of a drag, so requests run in order and skip the colors in between.
  function choose(chosen: string | null): void {
    setColor((queue.wanted = chosen));
    queue.done = queue.done.then(async () => {
      const { wanted } = queue;
      if (wanted === queue.saved) return;
      try {
        await mutateOnce(setAccentColorMutation, { color: wanted });
        await showAccent((queue.saved = wanted));
      } catch (error) {
        showToast((error as Error).message);
        setColor((queue.wanted = queue.saved));
      }
    });
  }

  // With `preact/compat`, `onChange` would listen to `input` events.
  useEffect(() => input.current!.addEventListener('change', () => choose(input.current!.value)), []);

  return (
    <div class="appearance-field">
      <input ref={input} id={id} class="sample" type="color" value={color ?? defaultColor} aria-describedby={`${id}-hint`} />
      <div>
        <label class="button small" for={id}>
          {t('accent.choose')}
        </label>
        {color && (
          <button class="button small" type="button" onClick={() => choose(null)}>
            {t('accent.reset')}
          </button>
        )}
      </div>
      <small id={`${id}-hint`}>{t('accent.hint')}</small>
    </div>
  );
}

/** The old stylesheet stays until the new one has loaded, so that the default color does not appear in between. */
async function showAccent(color: string | null): Promise<void> {
  const old = document.getElementById('accent');
  if (color) {
    const link = Object.assign(document.createElement('link'), {
      id: 'accent',
      rel: 'stylesheet',
      href: siteUrl(`/accent/${color.slice(1)}.css`),
    });
    document.head.append(link);
    await new Promise((resolve) => ['load', 'error'].forEach((type) => link.addEventListener(type, resolve)));
  }
  old?.remove();
}
