import { signal } from '@preact/signals';
import type { ServerMessage } from '../../../../src/i18n/server-message.ts';
import { ApiError, clearRejectedToken, token } from '../../../base/api.ts';
import { t } from '../../../base/texts.ts';
import { siteUrl } from '../../../base/urls.ts';

type Failure = ServerMessage & { readonly code: string };

export interface Import {
  readonly id: string;
  readonly state: 'running' | 'done' | 'failed';
  readonly startedAt: string;
  readonly progress: { readonly phase: string; readonly done: number; readonly total: number } | null;
  readonly imported: Readonly<Record<string, number>>;
  readonly skipped: Readonly<Record<string, number>>;
  readonly madePrivate: boolean;
  readonly narrowed?: number;
  readonly ignored?: readonly string[];
  readonly skippedAccounts?: readonly string[];
  readonly unmatchedServer?: string;
  readonly failure: Failure | null;
}

interface Status {
  readonly bytesMax: number;
  readonly import: Import | null;
}

export const status = signal<Status | undefined>(undefined);

/** This tab's upload. It continues while the user visits other pages of the site. */
export const upload = signal<{ readonly stopping: AbortController; readonly previousId: string | undefined } | undefined>(undefined);

token.subscribe(() => {
  upload.peek()?.stopping.abort();
  status.value = undefined;
});

export async function loadStatus(): Promise<void> {
  const latest = (await request('/import')).import;
  // A browser would send the rest of the file before it reads the server's refusal.
  if (latest?.failure && latest.id !== upload.peek()?.previousId) upload.peek()?.stopping.abort();
}

export async function cancelImport(): Promise<void> {
  await request('/import', { method: 'DELETE' }).finally(() => upload.peek()?.stopping.abort());
}

export async function uploadFile(file: File, options: Readonly<Record<string, string>>): Promise<void> {
  const query = new URLSearchParams(options).toString();
  const before = await request(`/import/check?${query}&bytes=${file.size}`);
  const stopping = new AbortController();
  upload.value = { stopping, previousId: before.import?.id };
  addEventListener('beforeunload', confirmLeaving);
  try {
    await request(`/import?${query}`, { method: 'POST', body: file, signal: stopping.signal });
  } catch (error) {
    if (!stopping.signal.aborted) throw error;
  } finally {
    removeEventListener('beforeunload', confirmLeaving);
    upload.value = undefined;
  }
}

const confirmLeaving = (event: Event): void => event.preventDefault();

async function request(path: string, init: RequestInit = {}): Promise<Status> {
  const requestToken = token.peek();
  const headers = { authorization: `Bearer ${requestToken}`, ...(init.body && { 'content-type': 'application/octet-stream' }) };
  const response = await fetch(siteUrl(path), { ...init, headers }).catch(throwUnreachable);
  if (response.status === 401) clearRejectedToken(requestToken);
  if (response.status === 413) throw new ApiError(t('import.proxyLimit'), 'BAD_USER_INPUT');
  const body = (await response.json().catch(throwUnreachable)) as Status & { readonly error?: Failure };
  if (body.error?.message) throw new ApiError(body.error, body.error.code);
  if (!response.ok) throwUnreachable();
  // A poll that was sent before this tab's upload must not replace its newer status.
  const isStale = (body.import?.startedAt ?? '') < (status.peek()?.import?.startedAt ?? '');
  if (requestToken === token.peek() && !isStale) status.value = body;
  return body;
}

function throwUnreachable(): never {
  throw new ApiError(t('import.unreachable'), 'OFFLINE');
}
