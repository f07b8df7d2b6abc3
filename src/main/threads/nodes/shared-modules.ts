/**
 * The WebAssembly programs that a node thread received with its job, by hash. The supervisor loads each once, which
 * saves every node and every restart the time to instrument it.
 */
import type { LoadedModule } from "../../sandbox/load-module.ts";

export const sharedModules = new Map<string, LoadedModule>();
