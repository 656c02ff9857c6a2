import { translatorOf } from '../../i18n/catalogue.ts';
import { privacyParagraphs, type PrivacyFacts } from '../../i18n/privacy.ts';
import { mailtoOf } from '../../text/contact.ts';
import { html, type Content } from '../../platform/html.ts';
import { linkedText } from '../../network/model/html/linked-text.ts';
import type { PageContent } from './site-page.ts';
import { truncateForPreview } from './text.ts';
import type { About } from '../../network/instance/about/settings.ts';

// Server-rendered information pages, for visitors without JavaScript and for link previews.

export function frontPage({ name, description, language }: About): PageContent {
  const t = translatorOf(language);
  return {
    title: name,
    description: truncateForPreview(description) || t('about.defaultDescription'),
    body: html`<h1>${name}</h1>
      ${paragraph(description)}
      <p>${t('page.needsJavaScript')}</p>`,
  };
}

/** Replaces every profile and post page, whether or not it exists. */
export function membersOnlyPage({ name, language }: About): PageContent {
  const description = translatorOf(language)('membersOnly.logInToSee');
  return {
    title: name,
    description,
    body: html`<h1>${name}</h1>
      <p>${description}</p>`,
  };
}

export function aboutPage(about: About): PageContent {
  const t = translatorOf(about.language);
  const title = t('about.title', { site: about.name });
  const rules = about.rules.map((rule) => html`<li dir="auto">${linkedText(rule, '.')}</li>`);
  return {
    ...frontPage(about),
    title,
    body: html`<h1>${title}</h1>
      ${paragraph(about.description)}
      ${
        rules.length > 0 &&
        section(
          t('about.rules'),
          html`<ol>
            ${rules}
          </ol>`,
        )
      }
      ${renderContact(about)}`,
  };
}

export function privacyPage(about: About, facts: PrivacyFacts): PageContent {
  const t = translatorOf(about.language);
  const policy = privacyParagraphs(t, facts).map((text) => paragraph(text));
  return {
    title: `${t('privacy.title')} · ${about.name}`,
    body: html`<h1>${t('privacy.title')}</h1>
      ${paragraph(about.privacy)} ${section(t('privacy.heading'), policy)} ${renderContact(about)}`,
  };
}

function renderContact({ contact, language }: About): Content {
  const mailto = mailtoOf(contact);
  return (
    contact &&
    section(translatorOf(language)('about.contact'), mailto ? html`<p><a href="${mailto}">${contact}</a></p>` : paragraph(contact))
  );
}

const section = (title: string, body: Content): Content => [html`<h2>${title}</h2>`, body];
const paragraph = (text: string): Content => text && html`<p class="text" dir="auto">${linkedText(text, '.')}</p>`;
