import type { ComponentChildren } from 'preact';
import { privacyParagraphs } from '../../../../src/i18n/privacy.ts';
import { mailtoOf } from '../../../../src/text/contact.ts';
import { siteUrl } from '../../../base/urls.ts';
import { t } from '../../../base/texts.ts';
import { PageHeader } from '../../components/page-header.tsx';
import { registrationModeTexts } from './registration-modes.ts';
import { RichText } from '../../components/rich-text.tsx';
import { Query } from '../../components/query.tsx';
import { site, isMembersOnly } from '../../../base/site.ts';
import { aboutQuery, type About } from './operations.generated.ts';
import { AcceptedFiles } from '../media/accepted-files.tsx';
import './about.css';

export function AboutPage({ staff }: { readonly staff: ComponentChildren }) {
  return (
    <>
      <PageHeader title={t('about.title', { site: site.name })} hasBack />
      <Query query={aboutQuery}>
        {({ about, viewerRole }) => (
          <div class="about">
            <div class="about-lead">
              <Paragraph text={about.description || t('about.defaultDescription')} />
            </div>
            <Rules rules={about.rules} />
            <section>
              <h2>{t('registration.mode')}</h2>
              <p>{registrationModeTexts[about.joining]}</p>
            </section>
            {staff}
            <AcceptedFiles />
            <Contact contact={about.contact} />
            <div class="about-row">
              <a class="button" href={siteUrl('/privacy')}>
                {t('privacy.title')}
              </a>
              {viewerRole === 'OPERATOR' && (
                <a class="button" href={siteUrl('/settings/site')}>
                  {t('about.edit')}
                </a>
              )}
            </div>
          </div>
        )}
      </Query>
    </>
  );
}

export function PrivacyPage() {
  return (
    <>
      <PageHeader title={t('privacy.title')} hasBack />
      <Query query={aboutQuery}>
        {({ about }) => (
          <div class="about">
            <Paragraph text={about.privacy} />
            <section>
              <h2>{t('privacy.heading')}</h2>
              {privacyParagraphs(t, { ...about, isMembersOnly: isMembersOnly.value, federates: site.federates }).map((text) => (
                <p key={text}>{text}</p>
              ))}
            </section>
            <Contact contact={about.contact} />
          </div>
        )}
      </Query>
    </>
  );
}

export function Rules({ rules }: Pick<About, 'rules'>) {
  if (rules.length === 0) return null;
  return (
    <section class="site-rules">
      <h2>{t('about.rules')}</h2>
      <ol>
        {rules.map((rule, index) => (
          <li key={index}>
            <Paragraph text={rule} />
          </li>
        ))}
      </ol>
    </section>
  );
}

export function Contact({ contact }: Pick<About, 'contact'>) {
  const mailto = mailtoOf(contact);
  if (contact === '') return null;
  return (
    <section>
      <h2>{t('about.contact')}</h2>
      {mailto ? (
        <p class="site-text">
          <a href={mailto} dir="ltr">
            {contact}
          </a>
        </p>
      ) : (
        <Paragraph text={contact} />
      )}
    </section>
  );
}

export function Paragraph({ text }: { readonly text: string }) {
  return text === '' ? null : (
    <p class="site-text" dir="auto">
      <RichText text={text} />
    </p>
  );
}
