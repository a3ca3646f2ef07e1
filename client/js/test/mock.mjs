import { on, once } from "node:events";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";

/** Starts a server on loopback. The test takes each request with `next`, and answers it when and how it likes. */
export async function startMock(t) {
  const server = createServer();
  const requests = on(server, "request");
  await once(server.listen(0, "127.0.0.1"), "listening");
  t.after(() => server.close().closeAllConnections());
  return {
    baseUrl: `http://127.0.0.1:${server.address().port}/restante/v1`,
    async next() {
      const [request, response] = (await requests.next()).value;
      const closed = new Promise((resolve) => response.on("close", resolve));
      const body = await text(request);
      const sent = body && JSON.parse(body);
      return {
        url: request.url,
        token: request.headers.authorization?.replace("Bearer ", ""),
        json: sent,
        response,
        closed,
        answer(json = sent.items ? { items: [] } : { messageId: sent.messageId }, status = 200, headers = {}) {
          response.writeHead(status, headers).end(JSON.stringify(json));
        },
        refuse(status, code, retryable = false) {
          this.answer({ status, code, retryable, detail: "Refused." }, status);
        },
        stream(...events) {
          response.writeHead(200, { "Content-Type": "text/event-stream" });
          response.write(`: restante\n\nevent: start\nretry: 3000\ndata: {}\n\n${events.join("")}`);
          return this;
        },
      };
    },
  };
}
