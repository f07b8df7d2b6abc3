/**
 * A lab service with a temporary session library, and in-process clients that need neither Electron nor a web server.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { CallReply, CallRequest } from "../../../src/contract/calls.ts";
import { type ByteTransport, LabClient } from "../../../src/contract/client.ts";
import type { Push, PushName } from "../../../src/contract/pushes.ts";
import { LabService, type LabServiceOptions } from "../../../src/main/lab-service/lab-service.ts";
import type { HostCapabilities } from "../../../src/main/lab-service/transfers/host-capabilities.ts";
import { uploadParts } from "../../../src/renderer/state/upload.ts";

/** In-process transport between a client and the service. Each frame arrives on a later turn of the event loop. */
class DirectTransport implements ByteTransport {
	#frameListener: (frame: Uint8Array) => void = () => {};
	#closeListener: (reason: string) => void = () => {};
	readonly #connection: ReturnType<LabService["connect"]>;
	readonly #service: LabService;

	constructor(service: LabService, isGuest: boolean) {
		this.#service = service;
		this.#connection = service.connect({
			isGuest,
			send: (frame) => setImmediate(() => this.#frameListener(frame.slice())),
			backlogBytes: () => 0,
			close: (reason) => this.#closeListener(reason),
		});
	}

	send(frame: Uint8Array): void {
		setImmediate(() => this.#connection.receive(frame.slice()));
	}

	onFrame(listener: (frame: Uint8Array) => void): void {
		this.#frameListener = listener;
	}

	onClose(listener: (reason: string) => void): void {
		this.#closeListener = listener;
	}

	close(): void {
		this.#service.disconnect(this.#connection);
	}
}

export interface TestLab {
	readonly service: LabService;
	readonly folder: string;
	/** Connects a new client, as a window would. */
	connectClient(options?: { readonly isGuest: boolean }): LabClient;
	close(): Promise<void>;
}

/** @param capabilities overrides for the default host capabilities */
export function testLab(
	folder = mkdtempSync(join(tmpdir(), "quorate-lab-")),
	capabilities: Partial<HostCapabilities> = {},
	options: Pick<LabServiceOptions, "executor"> = { executor: "inline" },
): TestLab {
	const service = new LabService({
		host: {
			name: "web",
			appVersion: "0.0.0",
			...(capabilities.desktop === undefined && {
				download: async ({ ticket }) => ({ kind: "download", url: `/files/${ticket}` }),
			}),
			...capabilities,
		},
		libraryFolder: folder,
		...options,
	});
	return {
		service,
		folder,
		connectClient: ({ isGuest } = { isGuest: false }) => new LabClient(new DirectTransport(service, isGuest)),
		async close() {
			await service.close();
			rmSync(folder, { recursive: true, force: true });
		},
	};
}

/** A `runs.start` request with default options. */
export function startRequest(
	lab: string,
	overrides: Partial<CallRequest<"runs.start">> = {},
): CallRequest<"runs.start"> {
	return {
		lab,
		variant: null,
		seed: 7,
		parameters: {},
		untilUs: null,
		detail: "full",
		story: [],
		speed: "max",
		startPaused: false,
		exploreRaces: false,
		session: null,
		...overrides,
	};
}

/** Resolves with the next push of this name that satisfies the predicate. */
export function nextPush<Name extends PushName>(
	client: LabClient,
	name: Name,
	predicate: (content: Push<Name>) => boolean = () => true,
): Promise<Push<Name>> {
	return new Promise((resolve, reject) => {
		const unsubscribe = client.on(name, (content) => {
			if (!predicate(content)) return;
			unsubscribe();
			resolve(content);
		});
		client.onClose(reject);
	});
}

/** Opens a key's file as the teacher's list does. */
export async function openKey(
	client: LabClient,
	json: string,
	request: Omit<CallRequest<"teaching.openKey">, "upload"> = {},
): Promise<CallReply<"teaching.openKey">> {
	return uploadParts(client, new File([json], "key.json"), (upload) =>
		client.call("teaching.openKey", { upload, ...request }),
	);
}
