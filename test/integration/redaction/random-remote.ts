import type { Turn } from './choices.ts';

/** Every third account belongs to another server. */
export const handleOfUser = (number: number): string => (number % 3 === 1 ? `user_${number}@remote.example` : `user_${number}`);

const remoteImage = ({ image, marker }: Turn) => ({ ...image(), source: `https://remote.example/${marker()}` });

const remoteOrigin = (turn: Turn, uri = `https://remote.example/${turn.marker()}`) => ({
  uri,
  url: `https://remote.example/${turn.marker()}`,
  emojis: [{ shortcode: turn.marker(), image: remoteImage(turn) }],
});

/** The `remote` field of a post or a direct message, if its author is remote. */
export const remoteContent = (turn: Turn, uri?: string) => turn.state.isRemote && { remote: remoteOrigin(turn, uri) };

/** Makes up the fields of `StoreRemoteActor`. */
export function newRemoteActor(turn: Turn) {
  const { own, all, marker, oneIn } = turn;
  const shown = { ...remoteOrigin(turn, own('RemoteActorChanged')?.actor?.shown.uri), locked: oneIn(2) };
  return {
    handle: own('UserRegistered')?.handle ?? handleOfUser(all('UserRegistered').length),
    actor: { shown, inbox: `${shown.uri}/inbox`, sharedInbox: null, followersUri: `${shown.uri}/followers`, featuredUri: null, keys: [] },
    profile: { name: marker(), bio: marker(), avatar: oneIn(2) ? remoteImage(turn) : null, header: null, fields: [], bot: false },
  };
}
