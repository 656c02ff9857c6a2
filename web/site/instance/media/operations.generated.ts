// Generated from operations.graphql by `npm run generate`. Do not edit.
import type { Operation } from '../../../base/operation.ts';

export type UploadLimitsQuery = {
  readonly uploadLimits: {
    readonly video: {
      readonly mimeTypes: ReadonlyArray<string>;
      readonly bytesMax: number;
      readonly secondsMax: number | null;
    } | null;
    readonly audio: { readonly mimeTypes: ReadonlyArray<string> } | null;
  };
};
export const uploadLimitsQuery = (
  "{uploadLimits{video{mimeTypes bytesMax secondsMax}audio{mimeTypes}}}"
) as Operation<UploadLimitsQuery, Record<string, never>>;
