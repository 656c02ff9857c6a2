import { token } from '../../../../base/api.ts';
import { lazy } from '../../../../ui/lazy.tsx';
import { viewer } from '../../../model/viewer.ts';

// The composer is preloaded at login, so that it is available if the connection drops later. Loading it also resumes the outbox.
const load = () => Promise.all([import('./composer.tsx'), import('./outbox-list.tsx'), import('./dialog.tsx')]);
token.subscribe((sessionToken) => void (sessionToken && load().catch(() => undefined)));

export const Composer = lazy(async () => (await load())[0].Composer, { hideSpinner: true });
export const Outbox = lazy(async () => (await load())[1].Outbox, { hideSpinner: true });
export const StrandedDrafts = lazy(async () => (await load())[1].StrandedDrafts, { hideSpinner: true });
const LoadedDialog = lazy(async () => (await load())[2].ComposerDialog, { hideSpinner: true });

export function ComposerDialog() {
  return viewer.value ? <LoadedDialog /> : null;
}
