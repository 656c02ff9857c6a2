import type { FastifyInstance, FastifyPluginAsync, FastifyReply, FastifyRequest } from 'fastify';
import type { Context, NetworkServices } from '../../network/model/context.ts';
import { createNetworkContext } from '../context.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { viewerOf } from '../../gateway/context.ts';
import { httpStatusOf, serverMessageOf } from '../../gateway/errors.ts';
import { playableExtensions } from '../../media/clips/playable.ts';
import { MediaError } from '../../media/image.ts';
import { receiveForm } from '../../media/receive.ts';
import { createFileServer } from '../../media/serve.ts';
import { addSiteImageRoutes } from './site-images.ts';
import { isMediaKey, MediaStoreUnavailable } from '../../media/store/media-store.ts';
import { createLogLimiter } from '../../platform/log-limiter.ts';
import { parseCaption } from '../../network/instance/media/caption.ts';
import { crops, isImageId, isRemoteImage, type Purpose } from '../../network/model/values/image.ts';
import {
  cancelUpload,
  isPending,
  requireUploadState,
  startUpload,
  waitForUpload,
  type UploadState,
} from '../../network/instance/media/service/upload-states.ts';
import { createDownloadAuthorizer } from '../../network/instance/media/service/download.ts';
import type { ServerMessage } from '../../i18n/server-message.ts';
import { findCredentials } from '../../gateway/sessions/credentials.ts';
import { formatMedia } from '../rest/media.ts';
import { requireScope } from '../../network/identity/external-users/scopes.ts';

type ClientInfoOf = Parameters<Routes>[1]['clientInfoOf'];

const retryAfterMsDefault = 5_000;
const clipFileNames = new Set([...playableExtensions.video, ...playableExtensions.audio].map((extension) => `original.${extension}`));

/** `POST /media` uploads a file, and `/media/ID` reports on it or deletes it. `GET /media/ID/original` and `GET /media/ID/small` serve it. */
export function mediaRoutes(services: NetworkServices, clientInfoOf: ClientInfoOf): FastifyPluginAsync {
  return async (app) => {
    // The route reads its own body, after authentication.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', (_, __, done) => done(null));
    handleErrors(app, services);
    addSiteImageRoutes(app, services);
    addUpload(app, services, clientInfoOf);
    addDownload(app, services);
  };
}

function addUpload(app: FastifyInstance, services: NetworkServices, clientInfoOf: ClientInfoOf): void {
  async function authenticate({ raw, headers }: FastifyRequest): Promise<Context> {
    const { session, hasServerKey } = await findCredentials(services, headers);
    const context = createNetworkContext(services, session, clientInfoOf(raw), hasServerKey);
    viewerOf(context);
    requireScope(context, 'POSTS', 'EDITS', 'PROFILE', 'MESSAGES');
    return context;
  }

  app.post<{ Querystring: { wait?: unknown } }, { slowBody: true }>('/media', { config: { slowBody: true } }, async (request, reply) => {
    const context = await authenticate(request);
    const isWaiting = () => !reply.raw.destroyed;
    const started = await startUpload(context, {
      send: async (path, admitClip) => parseFields(await receiveForm(request.raw, path, admitClip)),
      isWaiting,
    });
    return respond(context, reply, request.query.wait === 'false' ? started : await waitForUpload(context, started, isWaiting));
  });

  app.route<{ Params: { id: string } }>({
    method: ['GET', 'DELETE'],
    url: '/media/:id',
    async handler(request, reply) {
      if (!isImageId(request.params.id)) throw new MediaError('media-not-found');
      const context = await authenticate(request);
      const state = await requireUploadState(context, request.params.id);
      if (request.method !== 'DELETE') return respond(context, reply, state);
      await cancelUpload(context, state);
      return reply.code(204).send();
    },
  });
}

function respond(context: Context, reply: FastifyReply, state: UploadState): object {
  reply.header('cache-control', 'no-store');
  if (!isPending(state)) return formatMedia(context, { ...state.picture, signed: true });
  if (state.error) throw state.error;
  reply.code(202);
  return { id: state.id, progress: state.progress };
}

function parseFields(fields: ReadonlyMap<string, string>) {
  const purpose = fields.get('purpose') || 'post';
  if (!Object.hasOwn(crops, purpose))
    throw new MediaError('media-field-invalid', '"purpose" must be "post", "avatar", "header", "logo" or "cover".');
  const rawFocus = fields.get('focus');
  const [, x, y] = /^([^,]+),([^,]+)$/.exec(rawFocus ?? '') ?? [];
  const focus = rawFocus ? { x: Number(x), y: Number(y) } : undefined;
  try {
    return { purpose: purpose as Purpose, ...parseCaption({ description: fields.get('description'), focus }) };
  } catch (error) {
    throw new MediaError('media-field-invalid', serverMessageOf(error as Error));
  }
}

function addDownload(app: FastifyInstance, services: NetworkServices): void {
  const { images, remoteMedia } = services;
  const serve = createFileServer(() => images.requireStorage().store, images.checkServed);
  const serveRemote = remoteMedia && createFileServer(() => remoteMedia.store);
  const authorize = createDownloadAuthorizer(services);

  type Download = { Params: { id: string; variant: string }; Querystring: { signature?: unknown } };
  app.route<Download>({
    method: ['GET', 'HEAD'],
    url: '/media/:id/:variant',
    async handler({ params: { id, variant }, query, raw }, reply) {
      const key = `${id}.${clipFileNames.has(variant) ? 'original' : variant}`;
      if (!isMediaKey(key)) throw new MediaError('media-not-found');
      const caching = await authorize(id, query.signature);
      if (caching === undefined) throw new MediaError('media-not-found');
      const { status, headers, body } =
        serveRemote && isRemoteImage({ id })
          ? await serveRemote(await remoteMedia.load(id, variant === 'small' ? 'small' : 'original'), raw, caching)
          : await serve(key, raw, caching);
      return reply.code(status).headers(headers).send(body);
    },
  });
}

function handleErrors(app: FastifyInstance, { clock, logger, metrics, maskError }: NetworkServices): void {
  const logRateLimited = createLogLimiter(clock);

  function describe(error: Error & { code?: string }): {
    status: number;
    code: string;
    reason: ServerMessage;
    cause?: unknown;
    retryAfterMs?: unknown;
  } {
    if (error instanceof MediaError) return error;
    if (error instanceof MediaStoreUnavailable) return new MediaError('media-unavailable', undefined, { cause: error.message });
    if (error.code === 'FST_ERR_CTP_INVALID_MEDIA_TYPE') return new MediaError('media-form-invalid');
    const masked = maskError(error);
    const { extensions } = masked;
    const code = String(extensions?.['code']);
    return {
      status: code === 'NOT_CAUGHT_UP' ? 503 : httpStatusOf(code),
      code,
      reason: serverMessageOf(masked),
      retryAfterMs: extensions?.['retryAfterMs'],
    };
  }

  app.setErrorHandler((error: Error, { method }, reply): FastifyReply => {
    const { status, code, reason, cause, retryAfterMs = retryAfterMsDefault } = describe(error);
    if (cause !== undefined) logRateLimited((skipped) => logger.warn({ error: cause, skipped }, 'could not store or read an image'));
    if (method === 'POST') metrics.mediaUploads.inc({ outcome: code });
    if (status === 503 || status === 429) reply.header('retry-after', Math.ceil(Number(retryAfterMs) / 1_000));
    if (status === 401) reply.header('www-authenticate', 'Bearer');
    return reply
      .code(status)
      .header('cache-control', 'no-store')
      .send({ error: { code, ...reason } });
  });
}
