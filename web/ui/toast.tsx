import { signal } from '@preact/signals';
import './toast.css';

interface Toast {
  readonly text: string;
  readonly action?: { readonly text: string; readonly href?: string; readonly run?: () => void };
}

const shownMs = 5_000;
const toast = signal<Toast | null>(null);
let timer: ReturnType<typeof setTimeout> | undefined;

/** Shows a short message that disappears after a few seconds. One with a button stays twice as long. */
export function showToast(text: string, action?: Toast['action']): void {
  toast.value = { text, ...(action && { action }) };
  clearTimeout(timer);
  timer = setTimeout(() => (toast.value = null), action?.run ? 2 * shownMs : shownMs);
}

export function Toasts() {
  const { value } = toast;
  return (
    <div class="toasts" role="status">
      {value && (
        <p class="toast" key={value.text}>
          {value.text}
          {value.action?.href && <a href={value.action.href}>{value.action.text}</a>}
          {value.action?.run && (
            <button type="button" onClick={value.action.run}>
              {value.action.text}
            </button>
          )}
        </p>
      )}
    </div>
  );
}
