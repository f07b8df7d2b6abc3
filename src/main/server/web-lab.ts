/** Creates a lab service together with the web host that serves it. */
import { join } from "node:path";
import { programFolder, programVersion } from "../files/program-folder.ts";
import { LabService } from "../lab-service/lab-service.ts";
import { type OpenLibrary, openLibrary } from "../library-merge/open-library.ts";
import type { ExecutorName } from "../simulation/cluster-protocol.ts";
import { WebHost } from "./web-host.ts";

export interface WebLabOptions {
	/** 0 selects a free port. */
	readonly port?: number;
	readonly address?: string;
	/** Whether other computers get the answers and the tools for teachers; by default, only this one does. */
	readonly withAnswers?: boolean;
	readonly libraryFolder?: string;
	/** Forces one executor for all runs; by default it is chosen per run. */
	readonly executor?: ExecutorName;
	/** The built page; default `out/renderer`. */
	readonly pageFolder?: string;
	/** A browser has used the token; `host.url` is the URL for the next one. */
	readonly onLogin?: () => void;
}

export interface WebLab {
	readonly service: LabService;
	readonly host: WebHost;
	close(): Promise<void>;
}

export async function openWebLab(options: WebLabOptions = {}): Promise<WebLab> {
	const {
		port = 0,
		address = "127.0.0.1",
		libraryFolder,
		pageFolder = join(programFolder(), "out", "renderer"),
	} = options;
	const place: OpenLibrary = libraryFolder === undefined ? await openLibrary() : { folder: libraryFolder, close() {} };
	const service = new LabService({
		host: {
			name: "web",
			appVersion: programVersion(),
			download: async ({ ticket }) => ({ kind: "download", url: `/files/${ticket}` }),
		},
		libraryFolder: place.folder,
		...(options.executor === undefined ? {} : { executor: options.executor }),
	});
	if (place.notice !== undefined) service.pushFromHost("notice", place.notice);
	try {
		const host = await WebHost.open({
			service,
			pageFolder,
			port,
			address,
			withAnswers: options.withAnswers === true,
			...(options.onLogin === undefined ? {} : { onLogin: options.onLogin }),
		});
		return {
			service,
			host,
			async close() {
				try {
					await host.close();
				} finally {
					await service.close(); // also closes the recordings
					place.close();
				}
			},
		};
	} catch (error) {
		await service.close();
		place.close();
		throw error;
	}
}
