/** Reads the address of a server, and decides whether the connection uses TLS. */

import { isIPv4 } from "node:net";

const SCHEMES = ["http", "https", "grpc", "grpcs"];
const SCHEME = /^([a-z][a-z0-9+.-]*):\/\//i;
// Stricter than `URL`, which would read "unix:/run/socket" as the host "unix".
const HOST_PORT_AND_PATH = /^(\[[0-9a-f:.]+\]|[\p{L}\p{N}_.-]+)(:[0-9]+)?(\/[^?#]*)?$/iu;
const ADVICE = "use https://HOST:PORT, or http://HOST:PORT to send the token without encryption";

/**
 * Returns the address as a URL without a final slash: `https://…`, or `http://…` for a connection without TLS.
 * An error does not repeat the address, which may contain a password.
 */
export function toBaseUrl(address: string): string {
  const scheme = SCHEME.exec(address.trim())?.[1]?.toLowerCase();
  if (scheme !== undefined && !SCHEMES.includes(scheme)) {
    throw new TypeError(`the address of Tongguan has the unknown scheme ${scheme}://; ${ADVICE}`);
  }

  const server = address.trim().replace(SCHEME, "");
  const plainUrl = HOST_PORT_AND_PATH.test(server) ? URL.parse(`http://${server}`) : null;
  if (plainUrl === null) throw new TypeError(`the address of Tongguan is not a host with a port; ${ADVICE}`);

  const asksForTls = scheme === "https" || scheme === "grpcs";
  const isPlain = !asksForTls && (scheme === "http" || isLoopback(plainUrl.hostname));
  const url = isPlain ? plainUrl : new URL(`https://${server}`);
  return url.href.replace(/\/+$/, "");
}

function isLoopback(host: string): boolean {
  return host === "localhost" || host === "[::1]" || (isIPv4(host) && host.startsWith("127."));
}
