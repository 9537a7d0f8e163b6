/** A replicated store with one client, which retries each request until it succeeds. */
export interface ReplicatedStore {
  write(key: string, value: string): Promise<unknown>;
  read(key: string): Promise<string | null>;
  killLeader(): Promise<unknown>;
  close(): Promise<unknown>;
}
