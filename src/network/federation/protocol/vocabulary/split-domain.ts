import { hostOfHandle, textPartsWithAddresses } from '../../../../text/addresses.ts';
import { hostOf } from '../document.ts';
import type { Note } from './note.ts';

/**
 * Mastodon mentions an account of its own server without a domain, so the text gets the host of the link. If that server's addresses use
 * another domain, this replaces the host with the domain in the author's handle.
 */
export function withAddressDomain(note: Note, authorHandle: string): Note {
  const [host, domain] = [`@${hostOf(note.authorUri)}`, `@${hostOfHandle(authorHandle)}`];
  if (host === domain || !note.text.includes(host)) return note;
  const parts = textPartsWithAddresses(note.text, (handle) => handle.endsWith(host));
  const texts = parts.map(({ type, text }) => (type === 'mention' && text.endsWith(host) ? text.slice(0, -host.length) + domain : text));
  return { ...note, text: texts.join('') };
}
