import type { ComponentChildren } from 'preact';
import { headlineOf } from '../../../../src/i18n/moderation.ts';
import { to } from '../../../base/urls.ts';
import { rich, t } from '../../../base/texts.ts';
import { Avatar } from '../../../ui/avatar.tsx';
import { fullTime, Time } from '../../../ui/time.tsx';
import { isViewer } from '../../model/viewer.ts';
import type { Entry, Evidence, Person } from './documents.ts';
import { casePath } from '../account-status/alerts.tsx';
import '../evidence/moderation.css';

export type Entered = Readonly<Record<string, string>>;

export function Handle({ of }: { readonly of: string }) {
  return (
    <bdi dir="ltr" translate={false}>
      @{of}
    </bdi>
  );
}

export function Who({ person }: { readonly person: Person }) {
  const { handle, name, role, limited, suspended, deleted } = person;
  return (
    <div class="mod-who">
      {person.avatar ? <img class="avatar m" src={person.avatar.url} alt="" loading="lazy" /> : <Avatar handle={handle} />}
      <p>
        {name && <b dir="auto">{name}</b>} <Handle of={handle} />
        {role && <span class="mod-tag">{role === 'OPERATOR' ? t('Operator') : t('Moderator')}</span>}
        {limited && <span class="mod-tag grave">{t('Account limited')}</span>}
        {suspended && <span class="mod-tag grave">{t('Account suspended')}</span>}
        {deleted && <span class="mod-tag grave">{t('Account deleted')}</span>}
      </p>
    </div>
  );
}

/** Plain text, since links in it may be what is wrong. Pictures wait until one wants to see them. */
export function Quoted({ post }: { readonly post: Evidence }) {
  return (
    <blockquote class="mod-quote">
      <p class="mod-meta">
        <Handle of={post.handle} /> <Time at={post.createdAt} />
        {post.isMessage && <span class="mod-tag">{t('Private message')}</span>}
        {post.deleted && <span class="mod-tag grave">{post.isMessage ? t('Message deleted') : t('Post deleted')}</span>}
        {post.url && <a href={to(post.url.slice(post.url.lastIndexOf('/@')))}>{t('View post')}</a>}
      </p>
      <Words text={[post.contentWarning, post.text].filter(Boolean).join('\n')} />
      {post.edits.length > 0 && (
        <details>
          <summary>{t('Versions')}</summary>
          {post.edits.map(({ text, contentWarning, createdAt }, at) => (
            <Words key={at} text={[fullTime(createdAt), contentWarning, text].filter(Boolean).join('\n')} />
          ))}
        </details>
      )}
      {post.pictures.length > 0 && (
        <details>
          <summary>{t('Pictures: {count}', { count: post.pictures.length })}</summary>
          {post.pictures.map(({ url, description }) => (
            <figure key={url}>
              <img src={url} alt="" loading="lazy" />
              <figcaption dir="auto">{description}</figcaption>
            </figure>
          ))}
        </details>
      )}
    </blockquote>
  );
}

export function Words({ text }: { readonly text: string }) {
  return text === '' ? null : (
    <p class="mod-words" dir="auto">
      {text}
    </p>
  );
}

export function WordsField({
  label,
  hint,
  required = false,
}: {
  readonly label: string;
  readonly hint?: string;
  readonly required?: boolean;
}) {
  return (
    <label class="field">
      <span>{label}</span>
      <textarea class="input" name="words" dir="auto" rows={2} maxLength={1_000} required={required} />
      {hint && <small>{hint}</small>}
    </label>
  );
}

interface EntryProps {
  readonly entry: Entry;
  /** The record names whom it concerns, and one's standing names nobody. */
  readonly where: 'record' | 'case' | 'standing';
  readonly children?: ComponentChildren;
}

const appealStates = { OPEN: 'An appeal is waiting.', GRANTED: 'Decision taken back', DECLINED: 'Decision kept' } as const;

export function RecordEntry({ entry, where, children }: EntryProps) {
  const { kind, handle, by, rule, until, post, appeal } = entry;
  const hasDoer = where !== 'standing' && (by !== null || !isViewer(handle)) && kind !== 'APPEAL' && kind !== 'ENDED';
  return (
    <article class="card mod-card">
      <header>
        <b>{headlineOf(entry, t)}</b>
        <p class="mod-meta">
          {where === 'record' && handle !== by && (
            <a href={to(isViewer(handle) ? '/standing' : casePath(handle))}>
              <Handle of={handle} />
            </a>
          )}
          {hasDoer && <span>{by ? rich('By {name}', { name: <Handle of={by} /> }) : t('On the command line')}</span>}
          <Time at={entry.at} />
          {appeal && <span class="mod-tag">{t(appealStates[appeal])}</span>}
        </p>
      </header>
      {rule && <p>{rich('Rule: {rule}', { rule: <bdi>{rule}</bdi> })}</p>}
      <Words text={entry.words} />
      {entry.people !== null && <p>{t('People: {count}', { count: entry.people })}</p>}
      {until && <p class="mod-meta">{t('Until {time}', { time: fullTime(until) })}</p>}
      {post && <Quoted post={post} />}
      {children}
    </article>
  );
}
