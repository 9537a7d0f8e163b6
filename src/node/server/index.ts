/** The public interface of src/node/server: the RESP port, the HTTP port, and their commands. */
export type { AccessControl } from './access/access-control.ts';
export type { Passwords } from './access/default-password.ts';
export { restoreDefaultUser } from './access/user-changes.ts';
export { clearNode } from './clear-node.ts';
export { drainClients } from './client/drain-clients.ts';
export { ClientService } from './client-service.ts';
export { healthCheckIntervalMs } from './forward/member-health.ts';
export { HttpServer } from './http/http-server.ts';
export { type HttpModules, loadHttp } from './http/load-http.ts';
export { Metrics } from './http/metrics.ts';
export type { NodeActivity, NodeObserver } from './node-activity.ts';
export type { NodeAdminRequest, RaftCounters } from './node-context.ts';
export { answerRequests, type NodeRequest, ownRequest } from './node-request.ts';
export { RespServer } from './resp-server.ts';
export { tooManyClients } from './server-limits.ts';
export { endThenDestroy } from './sockets/end-then-destroy.ts';
