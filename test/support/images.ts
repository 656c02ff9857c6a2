import { readFileSync } from 'node:fs';
import { gql } from './graphql-client.ts';

/** Reads a file from test/pictures. When correctly oriented, each image is red in its top left corner. */
export const sample = (name: string): Buffer => readFileSync(new URL(`../pictures/${name}`, import.meta.url));

/** Builds an upload form. The file is the first part, and is always declared as a JPEG. */
export function formOf(file: Buffer, fields: Record<string, string | Blob> = {}): FormData {
  const form = new FormData();
  form.set('file', new Blob([new Uint8Array(file)], { type: 'image/jpeg' }), 'photo.jpg');
  for (const [name, value] of Object.entries(fields)) form.append(name, value);
  return form;
}

interface Uploaded {
  readonly id: string;
  readonly url: string;
  readonly previewUrl: string;
  readonly playback?: { readonly url: string };
  readonly error?: { readonly code: string; readonly message: string };
}

export async function upload(url: string, token: string, body: FormData | Blob = formOf(sample('location.jpg'))) {
  const response = await fetch(`${url}/media`, { method: 'POST', headers: { authorization: `Bearer ${token}` }, body });
  return { status: response.status, headers: response.headers, ...((await response.json()) as Uploaded) };
}

export async function download(url: string, request?: RequestInit) {
  const response = await fetch(url, request);
  return { status: response.status, headers: Object.fromEntries(response.headers), bytes: Buffer.from(await response.arrayBuffer()) };
}

/** Creates a post with images and no text, and returns the mutation's payload. */
export async function postImages(url: string, token: string, media: readonly object[], more: object = {}) {
  const document = `mutation ($input: CreatePostInput!) { createPost(input: $input) {
    post { id media { id url previewUrl description focus { x y } } } userErrors { code field } } }`;
  return (await gql(url, document, { input: { text: '', media, ...more } }, token)).createPost;
}
