import type { Measurements, Variant } from '../../../media/image.ts';
import type { MediaKey, MediaStore } from '../../../media/store/media-store.ts';
import type { Access } from './uploads.ts';

/** The files of remote posts, messages and profiles. */
export interface RemoteMedia {
  readonly store: MediaStore;
  accessTo(imageId: string): Promise<Access>;
  /** What an earlier download has shown, if the cache still has it. This downloads nothing, and never rejects. */
  measurementsOf(imageId: string): Promise<Measurements>;
  /**
   * Downloads the file unless it is cached, and returns its key in `store`. The caller must check access first.
   * @throws {MediaError}
   * @throws {MediaStoreUnavailable}
   */
  load(imageId: string, variant: Variant): Promise<MediaKey>;
}

declare module '../../model/context.ts' {
  interface NetworkServices {
    /** Undefined without a media store, or if federation is off and has left no cache. */
    readonly remoteMedia?: RemoteMedia;
  }
}
