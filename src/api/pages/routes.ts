import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FastifyInstance, FastifyReply, FastifyRequest } from 'fastify';
import { httpStatusOf } from '../../gateway/errors.ts';
import { publicUrlOf } from '../../gateway/http/client-info.ts';
import { translatorOf } from '../../i18n/catalogue.ts';
import { languageOfTag, type Language } from '../../i18n/text.ts';
import type { About } from '../../network/instance/about/settings.ts';
import { aboutPage, frontPage, membersOnlyPage, privacyPage } from './about.ts';
import { isClosedTo } from '../../network/instance/members-only/setting.ts';
import { staticRoute } from '../access/routes.ts';
import { html } from '../../platform/html.ts';
import { createSitePage, type PageContent } from './site-page.ts';
import type { Routes } from '../../gateway/http/server.ts';
import type { Context, NetworkServices } from '../../network/model/context.ts';
import { createNetworkContext } from '../context.ts';
import { addStaticFiles } from './static-files.ts';
import { postPage } from './post.ts';
import { profilePage } from './profile.ts';
import { readPrivacyFacts } from '../../network/instance/about/privacy-facts.ts';
import { reactionEmojis } from '../../network/content/reactions/setting.ts';
import { mediaPerPost } from '../../network/instance/media-per-post/setting.ts';
import { postLength } from '../../network/content/post-length/setting.ts';
import { smallCommunity } from '../../network/instance/small-community/setting.ts';
import { checkRenamed, locationOf, type Renamed } from './renamed.ts';
import { getUser } from '../../network/identity/accounts/service/profile.ts';

/** Allows scripts and styles only from our own origin. */
const contentSecurityPolicy = (mediaUrl: string | undefined) =>
  [
    "default-src 'none'",
    ...['script', 'style', 'font', 'connect', 'manifest'].map((kind) => `${kind}-src 'self'`),
    // `blob:` and `data:` let the web client preview images before they are uploaded.
    `img-src 'self' blob: data:${mediaUrl === undefined ? '' : ` ${new URL(mediaUrl).origin}`}`,
    `media-src 'self'${mediaUrl === undefined ? '' : ` ${new URL(mediaUrl).origin}`}`,
    "base-uri 'self'",
    "form-action 'self'",
    "frame-ancestors 'none'",
  ].join('; ');

/** Routes that only the web client in `web/` renders. */
const clientRoutes = [
  'everyone',
  'fediverse',
  'explore',
  'search',
  'requests',
  'members',
  'announcements',
  'notifications',
  'bookmarks',
  'scheduled',
  'likes',
  'lists',
  'channels',
  'settings',
  'login',
  'invite',
  'join',
  'setup',
  'tags',
  'moderation',
  'standing',
  'messages',
  'forgot',
  'reset',
  'confirm',
  'undo',
  'recover',
  'provider',
  'link',
];

function notFoundPage({ language }: About): PageContent {
  const t = translatorOf(language);
  const title = t('page.notFound');
  return {
    title,
    unlisted: true,
    body: html`<h1>${title}</h1>
      <p>${t('page.notFoundHint')}</p>`,
  };
}

type DynamicPage = (context: Context, language: Language) => Promise<PageContent | Renamed | null>;
type ProfileRoute = { Params: { handle: string }; Querystring: { after?: unknown } };

export interface SiteOptions {
  /** The built web client. Without it, `/` redirects to GraphiQL. */
  readonly folder: string | undefined;
  readonly mediaUrl?: string | undefined;
}

/** Serves the website. Every route returns the same single-page app. Profile and post pages also include server-rendered HTML. */
export async function addSiteRoutes(
  app: FastifyInstance,
  services: NetworkServices,
  { admit, clientInfoOf }: Parameters<Routes>[1],
  { folder = '', mediaUrl }: SiteOptions,
): Promise<void> {
  const { about, publicUrl, maskError, membersOnly, backendOnly = false } = services;
  const policy = contentSecurityPolicy(mediaUrl ?? publicUrl);
  const hasSite = existsSync(join(folder, 'index.html'));
  // Crawlers that run scripts need `/graphql`, as the pages do.
  const isClosed = (request: FastifyRequest): boolean => isClosedTo(services, clientInfoOf(request.raw));
  const robots = (request: FastifyRequest): string => `User-agent: *\nDisallow: ${isClosed(request) ? '/' : '/rest'}\n`;
  app.get('/robots.txt', (request, reply) =>
    reply.type('text/plain; charset=utf-8').header('cache-control', 'no-cache').send(robots(request)),
  );
  app.get('/', (request, reply) => {
    // Keep old `/?query=` links working. The redirect is relative, so it works behind a path prefix.
    const { search } = new URL(request.url, 'http://localhost');
    const isQuery = new URLSearchParams(search).has('query');
    return isQuery || !hasSite ? reply.redirect(`./graphiql${search}`) : send(request, reply, 200, frontPage);
  });
  if (!hasSite) return;

  const federationHost = services.fediverse && new URL(publicUrl!).host;
  const renderPage = createSitePage(
    readFileSync(join(folder, 'index.html'), 'utf8'),
    backendOnly,
    federationHost,
    services.webPush.canSend,
  );
  await app.register((files) => addStaticFiles(files, folder));
  // Standalone HTML pages, separate from the main app.
  for (const page of readdirSync(folder)) {
    const [, name] = /^([\w-]+)\.html$/.exec(page) ?? [];
    if (name === undefined || name === 'index') continue;
    const text = readFileSync(join(folder, page), 'utf8');
    app.get(`/${name}`, staticRoute, (_, reply) => sendPage(reply, 200, text, policy));
  }
  const sendApp = (request: FastifyRequest, reply: FastifyReply) => send(request, reply, 200, frontPage);
  await app.register(async (site) => {
    site.addHook('onRequest', redirectTrailingSlash);
    for (const route of clientRoutes) site.get(`/${route}`, staticRoute, sendApp).get(`/${route}/:part`, staticRoute, sendApp);
    site.get('/oauth/authorize', staticRoute, sendApp);
    site.get('/about', (request, reply) => send(request, reply, 200, aboutPage));
    site.get('/privacy', async (request, reply) => {
      const facts = await readPrivacyFacts(services);
      return send(request, reply, 200, (description) => privacyPage(description, facts));
    });
    for (const list of ['followers', 'following'])
      site.get<ProfileRoute>(`/@:handle/${list}`, { ...staticRoute, onRequest: admit }, (request, reply) => {
        if (isClosed(request)) return sendApp(request, reply);
        return render(request, reply, async (context) => {
          const user = await getUser(context, request.params);
          return user && (checkRenamed(user, request.params.handle) ?? frontPage(await siteFor(request)));
        });
      });
    site.get<ProfileRoute>('/@:handle', { onRequest: admit }, (request, reply) => {
      const after = typeof request.query.after === 'string' ? request.query.after : null;
      return render(request, reply, (context, language) => profilePage(context, language, request.params.handle, after));
    });
    site.get('/@:handle/:number', { onRequest: admit }, (request, reply) =>
      render(request, reply, (context, language) => postPage(context, language, pathOf(request))),
    );

    // The well-known URL that password managers open.
    site.get('/.well-known/change-password', (_, reply) => reply.redirect('../settings/account'));

    // Clients that do not ask for HTML get a JSON 404.
    site.get('/*', (request, reply) =>
      request.headers.accept?.includes('text/html') ? send(request, reply, 404, notFoundPage) : reply.callNotFound(),
    );
  });

  async function render(request: FastifyRequest, reply: FastifyReply, page: DynamicPage): Promise<FastifyReply> {
    // The page still contains the web client, which shows the profile or post to someone who is logged in.
    if (isClosed(request)) return send(request, reply, 200, membersOnlyPage);
    // Always anonymous, because a browser sends no token when it navigates.
    const context = createNetworkContext(services, null, clientInfoOf(request.raw));
    const { language } = await siteFor(request);
    let content: PageContent | Renamed | null;
    try {
      content = await page(context, language);
    } catch (error) {
      // Still serve the app, which retries the request and shows the error.
      return send(request, reply, httpStatusOf(maskError(error).extensions?.['code']), (site) => ({
        ...notFoundPage(site),
        title: site.name,
      }));
    }
    // The redirect is temporary, because the account can take the handle back, and another account can get it.
    if (content && 'currentHandle' in content) return reply.header('cache-control', 'no-store').redirect(locationOf(content, request.url));
    if (content?.alternate) void reply.header('link', `<${content.alternate}>; rel="alternate"; type="application/activity+json"`);
    return send(request, reply, content === null ? 404 : 200, (site) => content ?? notFoundPage(site));
  }

  async function send(
    request: FastifyRequest,
    reply: FastifyReply,
    status: number,
    renderContent: (site: About) => PageContent,
  ): Promise<FastifyReply> {
    const site = await siteFor(request);
    void reply.header('vary', 'Origin, Accept-Language');
    const appearance = await about.appearance();
    return sendPage(
      reply,
      status,
      renderPage(
        pathOf(request),
        renderContent(site),
        publicUrlOf(request.raw, publicUrl),
        {
          ...site,
          ...appearance,
          postLength: services.settings.current(postLength),
          reactionEmojis: services.settings.current(reactionEmojis),
          mediaPerPost: services.settings.current(mediaPerPost),
          isSmallCommunity: services.settings.current(smallCommunity),
        },
        membersOnly.isOn || (!backendOnly && isClosed(request)),
      ),
      policy,
    );
  }

  /** Uses the visitor's preferred language, or else the site's default. Browsers list languages in order of preference. */
  async function siteFor({ headers }: FastifyRequest): Promise<About> {
    const site = await about.read();
    const accepted = (headers['accept-language'] ?? '').split(/[\s,;]+/).map(languageOfTag);
    return { ...site, language: accepted.find(Boolean) ?? site.language };
  }
}

/** The redirect is relative, so it works behind a path prefix. */
async function redirectTrailingSlash(request: FastifyRequest, reply: FastifyReply): Promise<void> {
  const path = pathOf(request);
  if (!path.endsWith('/')) return;
  const last = path.split('/').findLast((part) => part !== '');
  if (last !== undefined) return reply.redirect(`../${last}${request.url.slice(path.length)}`, 301);
}

function sendPage(reply: FastifyReply, status: number, page: string, policy: string): FastifyReply {
  return reply
    .code(status)
    .headers({ 'content-security-policy': policy, 'cache-control': 'no-cache' })
    .type('text/html; charset=utf-8')
    .send(page);
}

const pathOf = ({ url }: FastifyRequest): string => url.split('?', 1)[0]!;
