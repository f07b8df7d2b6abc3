/**
 * All that the engine gets from outside. Its functions take this, or only its services, as their first argument, and a
 * run also takes its executor.
 */
import type { ServiceDefinition } from "../core/node-api.ts";
import type { SandboxEngines } from "../core/sandbox/sandbox-engine.ts";
import type { TablesOf } from "../shared/service/service-tables.ts";

export type ServiceTables = TablesOf<ServiceDefinition>;

export interface EngineContext {
	readonly services: ServiceTables;
	/** For nodes that run on the calling thread. */
	readonly sandbox: SandboxEngines;
	sha256(bytes: Uint8Array): Uint8Array;
	/** Of the text's UTF-8. */
	sha256Hex(text: string): string;
}
