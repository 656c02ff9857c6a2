import type { FastifyPluginAsync, FastifyReply } from 'fastify';
import { httpStatusOf } from '../../gateway/errors.ts';
import type { Routes } from '../../gateway/http/server.ts';
import { translatorOf } from '../../i18n/catalogue.ts';
import { directionOf, type Language } from '../../i18n/text.ts';
import { unsubscribe } from '../../network/feeds/email-digests/service.ts';
import { parseUnsubscribeToken } from '../../network/feeds/email-digests/unsubscribe-token.ts';
import { nearestLanguage } from '../../network/instance/mail/recipient.ts';
import type { NetworkServices } from '../../network/model/context.ts';
import { html } from '../../platform/html.ts';
import { createNetworkContext } from '../context.ts';
import { linkToAccent } from './accent.ts';

type Notice = 'unsubscribe.question' | 'unsubscribe.done' | 'unsubscribe.invalid' | 'unsubscribe.failed';

const policy = "default-src 'none'; style-src 'self'; img-src 'self'; form-action 'self'; frame-ancestors 'none'";

/** One-click unsubscription (RFC 8058). GET only shows a button, because virus scanners open every link in an email. */
export function unsubscribeRoutes(services: NetworkServices, { admit, clientInfoOf }: Parameters<Routes>[1]): FastifyPluginAsync {
  return async (app) => {
    // Mail providers send either form encoding, and the body says nothing that the URL does not.
    app.removeAllContentTypeParsers();
    app.addContentTypeParser('*', { parseAs: 'buffer' }, (_, __, done) => done(null));
    app.route<{ Querystring: { token?: unknown; language?: unknown } }>({
      method: ['GET', 'POST'],
      url: '/unsubscribe',
      onRequest: admit,
      async handler({ method, query, raw }, reply) {
        const site = { ...(await services.about.read()), ...(await services.about.appearance()) };
        const language = typeof query.language === 'string' ? nearestLanguage(query.language) : site.language;
        const show = (status: number, notice: Notice): FastifyReply =>
          reply
            .code(status)
            .headers({ 'content-security-policy': policy, 'cache-control': 'no-store' })
            .type('text/html; charset=utf-8')
            .send(renderPage(site.name, site.accentColor, language, notice));
        const userId = parseUnsubscribeToken(query.token, services.namespace);
        if (userId === undefined) return show(404, 'unsubscribe.invalid');
        if (method !== 'POST') return show(200, 'unsubscribe.question');
        try {
          await unsubscribe(createNetworkContext(services, null, clientInfoOf(raw)), userId);
        } catch (error) {
          return show(httpStatusOf(services.maskError(error).extensions?.['code']), 'unsubscribe.failed');
        }
        return show(200, 'unsubscribe.done');
      },
    });
  };
}

function renderPage(siteName: string, accentColor: string | null, language: Language, notice: Notice): string {
  const t = translatorOf(language);
  const hasButton = notice === 'unsubscribe.question' || notice === 'unsubscribe.failed';
  return html`<!doctype html>
    <html lang="${language}" dir="${directionOf(language)}">
      <head>
        <meta name="viewport" content="width=device-width, initial-scale=1" />
        <meta name="robots" content="noindex" />
        <title>${t('unsubscribe.button')} · ${siteName}</title>
        <link rel="icon" href="./logo" />
        <link rel="stylesheet" href="./notice.css" />
        ${linkToAccent(accentColor)}
      </head>
      <body>
        <main>
          <img src="./logo" alt="" width="64" height="64" />
          <h1 dir="auto">${siteName}</h1>
          <p>${t(notice)}</p>
          ${hasButton && html`<form method="post"><button>${t('unsubscribe.button')}</button></form>`}
          <p><a href="./settings/notifications">${t('unsubscribe.settings')}</a></p>
        </main>
      </body>
    </html>`.markup;
}
