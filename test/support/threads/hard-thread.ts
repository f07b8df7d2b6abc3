/** Node thread entry point for the services in faulty-services.ts. */
import { enterThread } from "../../../src/main/threads/enter-thread.ts";
import { faultyRegistry } from "./faulty-services.ts";

enterThread(faultyRegistry);
