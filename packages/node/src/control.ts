// One call to a control address.

import { Agent, type IncomingMessage, request } from "node:http";
import { text } from "node:stream/consumers";

/** The broker limits each call itself. This timeout only matters if its process is frozen. */
const RESPONSE_MS = 120_000;
const TOKEN_VARIABLE = "BELLWETHER_CONTROL_TOKEN";
/** Unlike the global agent, this one never uses a proxy. It opens a connection for each call. */
const agent = new Agent();

/** Returns the token in the environment, or "". Throws a `Failure` if a header cannot carry it. */
export function controlToken(Failure: new (message: string) => Error): string {
  const token = process.env[TOKEN_VARIABLE]?.trim() ?? "";
  if (/[^ -~]/.test(token)) throw new Failure(`${TOKEN_VARIABLE} must be printable ASCII`);
  return token;
}

/** Resolves to the status and the JSON of the response. `waitMs` extends the timeout. */
export async function exchange<Reply>(
  method: string,
  url: string,
  token: string,
  content?: string,
  waitMs = 0,
): Promise<[number, Reply & { error: string }]> {
  const headers = { "Content-Type": "application/json", ...(token && { Authorization: `Bearer ${token}` }) };
  const options = { method, agent, headers, signal: AbortSignal.timeout(RESPONSE_MS + waitMs) };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, options, resolve).on("error", reject).end(content);
  });
  return [response.statusCode ?? 0, JSON.parse(await text(response)) as Reply & { error: string }];
}
