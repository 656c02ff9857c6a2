import { mentioning } from '../federation/scripted-peer.ts';
import type { Fate, Markers } from './markers.ts';
import type { Site } from './site.ts';

/** Three remote users write to `keeper`. Returns a function with which one of them removes each item, and another the account. */
export async function markRemoteContent(site: Site, markers: Markers): Promise<() => Promise<void>> {
  await writeAs(site, markers, 'keeper', 'kept', 'kept');
  const remover = await writeAs(site, markers, 'remover', 'erased', 'kept');
  const leaver = await writeAs(site, markers, 'leaver', 'erased', 'erased');
  return async () => {
    await remover.removeContent();
    await leaver.deleteAccount();
  };
}

async function writeAs({ peer, url, smtp }: Site, markers: Markers, name: string, content: Fate, account: Fate) {
  const mark = (label: string): string => markers.add(content, `remote ${name}: ${label}`);
  const markedUrl = (label: string): string => `${peer.origin}/${mark(label)}`;
  const { publicUrl } = smtp.settings;
  const id = `${peer.origin}/users/${markers.add(account, `remote ${name}: URI`)}`;
  const user = peer.user(name, {
    id,
    name: mark('name'),
    summary: mark('bio'),
    icon: markedUrl('avatar'),
    tag: { type: 'Emoji', name: mark('emoji'), icon: markedUrl('emoji image') },
  });

  const send = (type: string, object: unknown) => user.send({ origin: publicUrl, url }, type, object);
  const recipient = `${publicUrl}/users/keeper`;
  const notes = Object.entries({ post: {}, message: { to: [recipient] } }).map(([kind, audience]) =>
    user.note(mark(kind), {
      id: markedUrl(`${kind} URI`),
      attachment: { type: 'Image', url: markedUrl(`${kind} image`), name: mark(`${kind} alt text`) },
      ...mentioning(recipient),
      ...audience,
    }),
  );
  await send('Follow', recipient);
  for (const note of notes) await send('Create', note);

  return {
    async removeContent(): Promise<void> {
      for (const note of notes) await send('Delete', note['id']);
      await send('Update', peer.user(name, { id }).document);
    },
    async deleteAccount(): Promise<void> {
      peer.documents.set(id, 410);
      await send('Delete', id);
    },
  };
}
