/** The class around a lesson, as the server of a real cluster tells each page. */

export type Audience =
  | {
      readonly role: 'presenter';
      /** The view-only addresses, the most likely one first. */
      readonly addresses: readonly string[];
      /** False when only this computer can open them. */
      readonly isReachable: boolean;
      /** The number of different viewers that are connected. */
      readonly viewers: number;
    }
  /** `hasJoined` once this connection has said under which name it votes. */
  | { readonly role: 'viewer'; readonly hasJoined: boolean };

/** What a viewer wants. Neither reaches the cluster, or moves the lesson. */
export type ViewerRequest =
  | { readonly type: 'join'; readonly voter: string }
  | { readonly type: 'vote'; readonly step: number; readonly choice: number };
