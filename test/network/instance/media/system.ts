import { readdir } from 'node:fs/promises';
import { join } from 'node:path';
import { createSchema } from '../../../../src/gateway/graphql/schema.ts';
import { createGateway } from '../../../../src/gateway/http/server.ts';
import { startImages } from '../../../../src/network/instance/media/images.ts';
import { gql } from '../../../support/graphql-client.ts';
import { createManualClock } from '../../../support/manual-clock.ts';
import { postImages, upload } from '../../../support/images.ts';
import { createTempDir } from '../../../support/temp-dir.ts';
import { startSystem } from '../../../integration/gateway/system.ts';
import { networkApi } from '../../../support/network-api.ts';
import { networkRoutes } from '../../../../src/api/routes.ts';

export type MediaSystem = Awaited<ReturnType<typeof startMediaSystem>>;
export type MediaUser = Awaited<ReturnType<MediaSystem['createUser']>>;

/** Starts a system whose gateway accepts uploads and runs on a manual clock. */
export async function startMediaSystem(settings: { readonly storageQuotaMb?: number } = {}) {
  const [system, folder] = await Promise.all([startSystem(), createTempDir('pictures')]);
  const { log, database } = system;
  const clock = createManualClock();
  const ports = { ...system.services, log, database, clock };
  const services = { ...ports, images: await startImages(ports, { media: { folder: folder.path }, ...settings }) };
  const gateway = await createGateway(services, {
    schema: createSchema(networkApi),
    ready: async () => ({ ready: true, details: {} }),
    routes: networkRoutes(services),
  });
  const { url, port } = await gateway.listen({ host: '127.0.0.1', port: 0 });
  const caughtUp = async () => services.caughtUp.waitFor(['network'], (await log.tail())!.position, 10_000);
  return {
    ...system,
    url,
    port,
    clock,
    services,
    caughtUp,
    folder: folder.path,
    filesIn: (name: 'incoming' | 'files') => readdir(join(folder.path, name), { recursive: true }),
    async createUser(handle: string) {
      const { token, id } = await system.register(handle);
      return {
        id,
        token,
        upload: (form?: FormData | Blob) => upload(url, token, form),
        post: (media: readonly object[], more?: object) => postImages(url, token, media, more),
        /** Resolves once the read model has applied the mutation. */
        mutate: async (field: string) => (await gql(url, `mutation { it: ${field} }`, {}, token).finally(caughtUp)).it,
      };
    },
    async stop() {
      await Promise.all([gateway.close(), clock.advance(20_000)]);
      await services.images.close();
      await system.stop();
      await folder.remove();
    },
  };
}
