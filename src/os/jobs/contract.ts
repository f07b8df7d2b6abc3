/**
 * The messages between workers and clients. Plain data; a worker checks each body, because it can contain anything.
 * Pure.
 */
import type { JobRecord } from "./records.ts";

export const workerServiceName = "jobs";
/** `jobs.new`: there is a new job; no answer. */
export const newMessage = "jobs.new";
/** `jobs.status`: asks for the state of a job; answered with a StatusReply. */
export const statusMessage = "jobs.status";

/** Time between two status requests of a client that waits for a job. */
export const pollUs = 250_000;

export type JobRequest = { readonly id: string };
/** `unavailable`: this worker cannot reach the shared database now. */
export type StatusReply =
	{ readonly kind: "job"; readonly job: JobRecord } | { readonly kind: "noJob" | "unavailable" | "refused" };

export function isJobRequest(body: unknown): body is JobRequest {
	return typeof body === "object" && body !== null && /^\d{1,6}$/.test(String((body as { readonly id?: unknown }).id));
}
