import type { Routes } from '../gateway/http/server.ts';
import type { NetworkServices } from '../network/model/context.ts';
import { guardRoutes } from './access/routes.ts';
import { eventRoutes } from './events/routes.ts';
import { exportRoutes } from './export/routes.ts';
import { importRoutes } from './import/routes.ts';
import { oauthRoutes } from './oauth/routes.ts';
import { addRestRoutes } from './rest/routes.ts';
import { readSchemaText } from './graphql/schema-text.ts';
import { addSiteRoutes } from './pages/routes.ts';
import { addGraphiqlRoutes } from './pages/graphiql.ts';
import { addAccentRoute } from './pages/accent.ts';
import { addManifestRoute } from './pages/manifest.ts';
import { unsubscribeRoutes } from './pages/unsubscribe.ts';
import { instanceRoutes } from './mastodon/discovery/instance.ts';
import { wellKnownRoutes } from './mastodon/discovery/well-known.ts';
import { pushRoutes } from './mastodon/endpoints/push.ts';
import { eventStreamRoutes } from './mastodon/streaming/event-stream.ts';
import { mastodonRoutes } from './mastodon/routes.ts';
import { mediaRoutes } from './media/routes.ts';
import type { FederatingServices } from '../network/federation/server/services.ts';
import { addPausedInbox } from './activitypub/paused-inbox.ts';
import { migrationRoutes } from './migrate/routes.ts';

/** All routes other than the GraphQL endpoint. `site` is the folder of the built web client. */
export function networkRoutes(services: NetworkServices, site?: string, mediaUrl?: string): Routes {
  return async (app, gateway) => {
    const { clientInfoOf } = gateway;
    guardRoutes(app, services, clientInfoOf);
    let schemaText: string | undefined;
    app.get('/graphql/schema.graphql', (_, reply) =>
      reply.type('text/plain; charset=utf-8').send((schemaText ??= readSchemaText(services.extension))),
    );
    await addGraphiqlRoutes(app);
    await app.register(exportRoutes(services, clientInfoOf));
    await app.register(importRoutes(services, clientInfoOf));
    await app.register(migrationRoutes(services, clientInfoOf));
    await app.register(eventRoutes(services, clientInfoOf));
    addManifestRoute(app, services.about);
    addAccentRoute(app);
    await app.register(unsubscribeRoutes(services, gateway));
    await addRestRoutes(app, services, gateway);
    await app.register(mediaRoutes(services, clientInfoOf));
    if (services.federation) {
      const { addActivityPubRoutes } = await import('./activitypub/routes.ts');
      await addActivityPubRoutes(app, services as FederatingServices, gateway);
    } else addPausedInbox(app, services, gateway);
    if (!services.backendOnly) {
      const extraRoutes = [
        ...oauthRoutes,
        ...instanceRoutes,
        ...wellKnownRoutes,
        ...pushRoutes,
        ...eventStreamRoutes(app, services.siblings),
      ];
      await app.register(mastodonRoutes(services, gateway, extraRoutes));
    }
    await addSiteRoutes(app, services, gateway, { folder: site, mediaUrl });
  };
}
