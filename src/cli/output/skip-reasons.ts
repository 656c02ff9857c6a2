// Scripts group the rows of `import --report` by their reason, so the reasons cannot be reworded. The terminal shows these labels instead.

const labels: readonly (readonly [phrase: string | RegExp, label: string])[] = [
  ['direct posts and posts for an audience that Starling does not have', 'direct posts and posts with an unsupported audience'],
  [
    'posts that are only a picture or video that could not be imported',
    'posts that contain only an image or video that could not be imported',
  ],
  ['polls that do not fit here, whose options were kept as text', 'unsupported polls, whose options were kept as text'],
  ['files of tweets that the archive lists but lacks', 'tweet files that are missing from the archive'],
  ['likes and reposts of posts that the posts file does not have', 'likes and reposts of posts that are not in the posts file'],
  [
    'messages from or to somebody who has no account here, or is suspended',
    'messages from or to a user who has no account here or is suspended',
  ],
  ['messages that a block stands against', 'messages prevented by a block'],
  ['pictures of messages, since this node', 'images in messages, because this node'],
  ['pictures of messages that the export lacks, or that are damaged', 'images in messages that are missing, damaged'],
  ['profile pictures, because', 'avatars and header images, because'],
  ['profile pictures that are missing', 'avatars and header images that are missing'],
  [
    'messages that others wrote, which only their own exports can bring',
    'received messages, which can only be imported from the export of their sender',
  ],
  ['whose list is not here', 'whose list does not exist here'],
  ['of posts that were edited here meanwhile', 'of posts that have since been edited here'],
  ['that have neither text nor picture', 'that have no text or image'],
  ['pictures, since this node', 'images, because this node'],
  ['pictures that the archive lacks, or that are damaged', 'images that are missing from the archive, damaged'],
  ['pictures of posts that were imported without them before', 'images of posts that were previously imported without them'],
  [/beyond the (\d+) that one may have/, 'over the limit of $1'],
  [/beyond the (\d+) of a (list|post)/, 'over the limit of $1 per $2'],
];

export function describeSkipReason(reason: string): string {
  return labels.reduce((text, [phrase, label]) => text.replace(phrase, label), reason);
}
