/** Lets a lesson see what its student types. */

import type {
  ClientLine,
  ConnectionListener,
  LineConnection,
} from '../../../../core/control/index.ts';
import type { StudentAction } from '../../../../screens/lesson/index.ts';
import { lastReplyText } from '../../../../screens/picture/index.ts';

/** Opens a connection that reports each line when it is sent, and again with its last reply. */
export function reportedConnection(
  connect: (listener: ConnectionListener) => LineConnection,
  listener: ConnectionListener,
  report: (action: StudentAction) => void,
): LineConnection {
  const waiting: { readonly line: ClientLine; answers: number }[] = [];
  const connection = connect({
    onLost: (why, wasOpen) => listener.onLost(why, wasOpen),
    onArrivals: (arrivals) => {
      for (const { kind, reply } of arrivals) {
        const [first] = waiting;
        if (kind !== 'answer' || !first || ++first.answers < first.line.commands.length) continue;
        waiting.shift();
        report({ command: first.line.text, reply: lastReplyText([reply]) });
      }
      listener.onArrivals(arrivals);
    },
  });
  return {
    close: () => connection.close(),
    send: (line) => {
      waiting.push({ line, answers: 0 });
      report({ command: line.text, reply: null });
      connection.send(line);
    },
  };
}
