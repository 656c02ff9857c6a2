import { route } from '../route.ts';
import type { Route } from '../route.ts';

export const endpoints: readonly Route[] = [route('GET custom_emojis', null, () => [])];
