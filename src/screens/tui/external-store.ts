/**
 * An observable value for React's useSyncExternalStore. `current` must keep returning the same object until the
 * listeners have been notified.
 */
export interface ExternalStore<T> {
  current(): T;
  /** Returns a function that unsubscribes the listener. */
  subscribe(listener: () => void): () => void;
}
