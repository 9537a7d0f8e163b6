/** The public interface of src/node/server: the RESP port, the HTTP port, and their commands. */
export type { AccessControl } from './access/access-control.js';
export type { Passwords } from './access/default-password.js';
export { restoreDefaultUser } from './access/user-changes.js';
export { drainClients } from './client/drain-clients.js';
export { ClientService } from './client-service.js';
export { healthCheckIntervalMs } from './forward/member-health.js';
export { HttpServer } from './http/http-server.js';
export { type HttpModules, loadHttp } from './http/load-http.js';
export { Metrics } from './http/metrics.js';
export type { NodeActivity, NodeObserver } from './node-activity.js';
export type { NodeAdminRequest, RaftCounters } from './node-context.js';
export { answerRequests, type NodeRequest } from './node-request.js';
export { RespServer } from './resp-server.js';
export { tooManyClients } from './server-limits.js';
export { endThenDestroy } from './sockets/end-then-destroy.js';
