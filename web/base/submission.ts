// A form's submission may have taken effect although it failed, in whole or in part. When the user submits the form again, each request that
// is unchanged therefore gets the `commandId` that it had before. So does a changed request that creates something, unless the server refused
// the earlier one. The server then applies it only if the earlier one never arrived. The ids end with the first submission that succeeds.

/** One request, as part of the form's submission if one is in progress. */
export interface Command {
  readonly id: string;
  /** True if a request with the same id and other input may have taken effect. */
  readonly isChanged: boolean;
  /** Makes the step use this id again even with other input. Call this if the request may have created something. */
  readonly keepId: () => void;
  /** Call this once the user is told about the earlier request, so that the next submission is a new one. */
  readonly releaseId: () => void;
}

type CommandIds = Map<string, string>;

interface Submission {
  readonly earlier: CommandIds;
  readonly used: CommandIds;
  /** The form's requests that may have taken effect, by step. A step is a mutation, and how often the submission has called it before. */
  readonly kept: Map<string, { readonly id: string; readonly request: string }>;
  readonly mutations: string[];
}

/** The submissions in progress. A form can open another one, for example to ask for the password. */
const running: Submission[] = [];

/** Returns the function through which one form runs its submissions. */
export function createSubmitter(): <T>(submit: () => Promise<T>) => Promise<T> {
  let earlier: CommandIds = new Map();
  const kept: Submission['kept'] = new Map();
  return async (submit) => {
    const submission: Submission = { earlier, used: new Map(), kept, mutations: [] };
    running.push(submission);
    try {
      const result = await submit();
      earlier = new Map();
      kept.clear();
      return result;
    } catch (error) {
      earlier = merge(earlier, submission.used);
      throw error;
    } finally {
      running.splice(running.indexOf(submission), 1);
    }
  };
}

/** A submission that fails early must keep the ids of the steps that it did not reach, unless its input has changed. */
const merge = (earlier: CommandIds, used: CommandIds): CommandIds =>
  [...used.keys()].every((request) => earlier.has(request)) ? earlier : used;

/** The command has the id that its request or its step had in the form's failed submission, and otherwise `newId`. */
export function commandOf(mutation: string, input: unknown, newId: string): Command {
  const submission = running.at(-1);
  if (!submission) return { id: newId, isChanged: false, keepId() {}, releaseId() {} };
  const { earlier, used, kept, mutations } = submission;
  const request = JSON.stringify([mutation, input]);
  const step = JSON.stringify([mutation, mutations.filter((other) => other === mutation).length]);
  mutations.push(mutation);
  const before = kept.get(step);
  // In a loop over a list that has changed, another step may have taken the id.
  const isFree = (id?: string) => id !== undefined && [...used].every(([other, taken]) => taken !== id || other === request);
  const id = [earlier.get(request), before?.id].find(isFree) ?? newId;
  used.set(request, id);
  return {
    id,
    isChanged: before?.id === id && before.request !== request,
    keepId() {
      if (before?.id !== id) kept.set(step, { id, request });
    },
    releaseId() {
      kept.delete(step);
      for (const ids of [earlier, used]) ids.delete(request);
    },
  };
}
