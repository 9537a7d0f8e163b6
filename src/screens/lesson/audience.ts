/** Classroom types: the role (presenter or viewer) that the server gives each page, and viewers' requests. */

export type Audience =
  | {
      readonly role: 'presenter';
      /** The view-only addresses for viewers to open, with the one most likely to work first. */
      readonly addresses: readonly string[];
      /** False when the addresses can be opened only from this computer. */
      readonly isReachable: boolean;
      /** The number of different viewers that are connected. */
      readonly viewers: number;
    }
  /** A student watching a presenter's lesson. `hasJoined` is true once their browser has registered for class polls. */
  | { readonly role: 'viewer'; readonly hasJoined: boolean };

/** A request from a viewer. Viewers can neither change the cluster nor advance the lesson. */
export type ViewerRequest =
  | { readonly type: 'join'; readonly voter: string }
  | { readonly type: 'vote'; readonly step: number; readonly choice: number };
