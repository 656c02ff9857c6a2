import sharp from 'sharp';
import { expect, onTestFinished, test } from 'vitest';
import { plumageOf } from '../../../../src/media/plumage.ts';
import { createAvatarDrawer } from '../../../../src/network/instance/media/generated-avatars.ts';
import { formOf, upload } from '../../../support/images.ts';
import { signUp } from '../../../support/user-client.ts';
import { startWholeSystem } from '../../../support/whole-system.ts';

test("apps get the website's bird as a PNG, and drawing it does not let an SVG be uploaded", async () => {
  const system = await startWholeSystem();
  onTestFinished(() => system.stop());
  const [url] = system.urls;
  const [ada] = await signUp(url, 'ada');
  await system.caughtUp();
  const { avatar } = (await (await fetch(`${url}/api/v1/accounts/lookup?acct=ada`)).json()) as { avatar: string };
  const image = sharp(await (await fetch(avatar)).arrayBuffer());
  expect(await image.metadata()).toMatchObject({ format: 'png', width: 400, height: 400 });
  expect(`#${(await image.raw().toBuffer()).toString('hex', 0, 3)}`).toBe(plumageOf('ada').sky);
  expect((await fetch(`${url}/avatars/ada.png`)).status).toBe(404);

  const svg = Buffer.from('<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><circle r="9"/></svg>');
  expect((await upload(url, ada.token!, formOf(svg))).status).toBe(422);
});

test('avatars are drawn once and one at a time, and a flood of requests is rejected', async () => {
  let [drawn, running] = [0, 0];
  const drawAvatar = createAvatarDrawer(async () => {
    drawn += 1;
    expect((running += 1)).toBe(1);
    await Promise.resolve();
    running -= 1;
    return Buffer.from('png');
  });
  await Promise.all([1, 1, 2].map(drawAvatar));
  expect(drawn).toBe(2);
  const flood = await Promise.allSettled(Array.from({ length: 300 }, (_, index) => drawAvatar(10 + index)));
  expect(flood.filter(({ status }) => status === 'fulfilled')).toHaveLength(200);
});
