import { postUrl } from '../../../network/content/posts/presentation.ts';
import { getPost } from '../../../network/content/posts/service/read.ts';
import { profileUrl } from '../../../network/model/rows/user-row.ts';
import { route } from '../route.ts';
import { orNotFound } from '../transport/errors.ts';
import { getUserByKey } from '../../../network/identity/handles/service/by-key.ts';

/** Placeholder PNGs: a silhouette avatar and a plain gray header. */
const missing = {
  avatars: `
    iVBORw0KGgoAAAANSUhEUgAAAMgAAADIAQMAAACXljzdAAAABlBMVEWLlKbm6fAC+Ix2AAABZElEQVR42u3VTW6DMBCG4VgsWHIEH4WjmaNxFB+BJQvkaYoQ9c+8JDhN
    0wWzfYT0eRiPb7errrrqqrIaGUGcBPpE4KPuLpMq/V0WVeS7NDCrDIq0q3gIoEewq8wQTQ/nVgkUWottNhnUronauXYTf0K6TSY4qHZUln6T5YS4TcIJEaHGVYjZZfiQ
    NLuMl5yQz/+5353EqrtQc+dq7jZvipq9w1uMNx9vy4MNy1uZNzlvf34x+JXhl+ngNeMXkF9NfmkPXuer6sqqk7ONiIffo4/owVTx9OJd4DvHdxu3C2++dhcPi6Ic4H6X
    BQIUEX4C5BGaSEaIloezkcwQLQ/nIgn6Hs9/hElkgNBp7DYRr/Yz76lNZIbjpAdyiYSnRASOajIZ4KDxUVnaTDy0IG4Ci81khubE7WFxmYQnRIQah2IKGR5KU8j4grSF
    +IfSFTK9ILaQ+S3SF7K8RVwh4d+ICI3iX8gXQ/lXVV+iSDkAAAAASUVORK5CYII=`,
  headers: `
    iVBORw0KGgoAAAANSUhEUgAAABgAAAAIAQMAAADZb60gAAAABlBMVEWLlKbm6fAC+Ix2AAAAC0lEQVR42mNgwA8AACAAAaf/1IYAAAAASUVORK5CYII=`,
};

/** Serves the URLs that appear in entities but are not pages of the website. */
export const linkRoutes = [
  ...Object.entries(missing).map(([folder, png]) =>
    route(`GET /${folder}/original/missing.png`, null, ({ reply }) =>
      reply.type('image/png').header('cache-control', 'public, max-age=604800').send(Buffer.from(png, 'base64')),
    ),
  ),
  // The URL has a hash instead of the handle, so it reveals nothing about who has an account.
  route('GET /avatars/:seed.png', null, async ({ params, context, reply }) => {
    const seed = Number(orNotFound(/^\d{1,10}$/.exec(params.required('seed')))[0]);
    const png = await context.services.images.drawAvatar(seed).catch(() => undefined);
    if (png === undefined) return reply.redirect('./original/missing.png');
    return reply.type('image/png').header('cache-control', 'public, max-age=604800').send(png);
  }),
  route('GET /users/:handle', null, async ({ params, context, reply }) => {
    const user = orNotFound(await getUserByKey(context, params.required('handle')));
    return reply.redirect(profileUrl(context.clientInfo.publicUrl, user));
  }),
  route('GET /objects/:id', null, async ({ params, context, reply }) => {
    const post = orNotFound(await getPost(context, { id: params.required('id') }));
    return reply.redirect(postUrl(context, post));
  }),
];
