/** Gives the engine the built-in services, this thread's sandbox and the host's hash function. */
import { installedEngines } from "../../core/sandbox/sandbox-engine.ts";
import type { EngineContext } from "../../engine/context.ts";
import { serviceTables } from "../../os/registry.ts";
import { sha256, sha256Hex } from "../files/hash.ts";

export const engineContext: EngineContext = { services: serviceTables, sandbox: installedEngines, sha256, sha256Hex };
