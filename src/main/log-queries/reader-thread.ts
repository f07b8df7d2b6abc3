/** Entry of a reader thread. */
import { installSandbox } from "../threads/install-sandbox.ts";
import { ownPort } from "../threads/thread-port.ts";
import { serveQueries } from "./serve-queries.ts";

installSandbox();
serveQueries(ownPort());
