/**
 * gRPC over HTTP/2 streams, the protocol between etcd and its clients.
 *
 * Each call is one stream: headers that name the method, the request, the reply, and trailers with
 * a status. A unary call has one request and one reply, and a watch has many of each. A failure is
 * a status code and a message. Operators know grpc-go's messages from their logs, so ours match
 * them word for word.
 *
 * status.ts has the codes and errors, channel.ts the client's connections and load balancing,
 * call.ts the client side of one call, and server.ts the server side.
 *
 * Not modelled: serialization (messages are immutable values), compression and client streaming.
 *
 * Source: grpc-go v1.79, which etcd 3.5.30 is built with
 */
export { ClientStream } from './call.ts';
export { Channel, type ChannelOptions, type PickedConnection } from './channel.ts';
export {
  isGrpc,
  serveGrpc,
  ServerCall,
  type GrpcService,
  type StreamHandler,
  type UnaryHandler,
} from './server.ts';
export { RpcError, type GrpcCode } from './status.ts';
