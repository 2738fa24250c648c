// The one call that an application makes. As "bellwether/point", it loads without the rest of the package.

import { controlToken, exchange } from "./control.js";
import { BellwetherError, ControlError } from "./errors.js";

/**
 * Declares a place where `bellwether sweep --app` may kill or pause this process. Resolves when it may go on.
 *
 * It does nothing unless BELLWETHER_CONTROL is set, so it can stay in production code. Otherwise it throws a
 * BellwetherError if the call fails, because the sweep would miss the point. A name has 1 to 100 characters.
 */
export async function point(name: string): Promise<void> {
  const control = process.env.BELLWETHER_CONTROL;
  if (!control) return;
  const response = exchange("POST", `http://${control}/points`, controlToken(BellwetherError), JSON.stringify({ name }));
  const [status, result] = await response.catch((cause: unknown) => {
    throw new BellwetherError(`BELLWETHER_CONTROL=${control} did not respond to POST /points`, { cause });
  });
  if (status !== 200) throw new ControlError(result.error, status);
}
