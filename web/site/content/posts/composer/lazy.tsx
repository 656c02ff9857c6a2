import { token } from '../../../../base/api.ts';
import { lazy } from '../../../../ui/lazy.tsx';
import { viewer } from '../../../model/viewer.ts';

// What one writes with is loaded only for who is signed in, and then at once: it must be there when the connection breaks.
const load = () => Promise.all([import('./composer.tsx'), import('./outbox-list.tsx'), import('./dialog.tsx')]);
token.subscribe((known) => void (known && load().catch(() => undefined)));

export const Composer = lazy(async () => (await load())[0].Composer, { isQuiet: true });
export const Outbox = lazy(async () => (await load())[1].Outbox, { isQuiet: true });
const LoadedDialog = lazy(async () => (await load())[2].WritingDialog, { isQuiet: true });

export function WritingDialog() {
  return viewer.value ? <LoadedDialog /> : null;
}
