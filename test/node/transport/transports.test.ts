import { testTransport } from './contract.ts';
import { PortNetwork } from './port-network.ts';
import { TcpNetwork } from './tcp-network.ts';

testTransport('PortTransport satisfies the Transport contract', (t) => new PortNetwork(t));
testTransport('TcpTransport satisfies the Transport contract', (t) => new TcpNetwork(t));
testTransport(
  'TcpTransport with a secret satisfies the Transport contract',
  (t) => new TcpNetwork(t, { secret: 'the secret of this test', tls: null }),
);
