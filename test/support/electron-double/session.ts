/** Stand-ins for Electron's `session` and `protocol`: custom schemes and permission handlers. */
import { assertNotReady, assertReady } from "./channel.ts";
import type { PermissionResults, ProtocolResponse } from "./messages.ts";

export const schemes: unknown[] = [];
export const protocol = {
	registerSchemesAsPrivileged: (newSchemes: readonly unknown[]) => {
		assertNotReady("protocol.registerSchemesAsPrivileged()");
		schemes.push(...newSchemes);
	},
};

/** The part of `WebContents` used here, declared locally to avoid an import cycle with windows.ts. */
interface Contents {
	readonly id: number;
}

type Handler = (request: Request) => Response | Promise<Response>;
type PermissionRequest = (
	contents: Contents,
	permission: string,
	answer: (isGranted: boolean) => void,
	details: object,
) => void;
type PermissionCheck = (contents: Contents | null, permission: string, origin: string, details: object) => boolean;

class Session {
	readonly handlers = new Map<string, Handler>();
	readonly protocol = {
		handle: (scheme: string, handler: Handler) => {
			if (this.handlers.has(scheme)) throw new Error(`the scheme ${scheme} has a handler already`);
			this.handlers.set(scheme, handler);
		},
	};
	// Electron grants permissions by default.
	permissionRequest: PermissionRequest = (_contents, _permission, answer) => answer(true);
	permissionCheck: PermissionCheck = () => true;
	devicePermission: () => boolean = () => true;

	setPermissionRequestHandler(handler: PermissionRequest): void {
		this.permissionRequest = handler;
	}

	setPermissionCheckHandler(handler: PermissionCheck): void {
		this.permissionCheck = handler;
	}

	setDevicePermissionHandler(handler: () => boolean): void {
		this.devicePermission = handler;
	}
}

const sharedSession = new Session();
export const session = {
	get defaultSession(): Session {
		assertReady("session.defaultSession");
		return sharedSession;
	},
};

export async function serve({
	url,
	method,
}: {
	readonly url: string;
	readonly method: string;
}): Promise<ProtocolResponse> {
	const handler = sharedSession.handlers.get(url.split(":")[0] ?? "");
	if (handler === undefined) return { status: -1, headers: {}, body: new Uint8Array() };
	// A real `Request` would normalise the URL before the handler sees it.
	const response = await handler({ url, method } as Request);
	return {
		status: response.status,
		headers: Object.fromEntries(response.headers),
		body: new Uint8Array(await response.arrayBuffer()),
	};
}

/** Chromium writes the origin of a standard scheme with a trailing slash. */
function originOf(url: string): string {
	return /^\w+:\/\/[^/]*/.exec(url)?.[0].concat("/") ?? url;
}

export async function queryPermission(
	contents: Contents,
	name: string,
	url: string,
	extraDetails: object,
): Promise<PermissionResults> {
	const details = { requestingUrl: url, isMainFrame: true, ...extraDetails };
	return {
		requested: await new Promise<boolean>((resolve) =>
			sharedSession.permissionRequest(contents, name, resolve, details),
		),
		checked: sharedSession.permissionCheck(contents, name, originOf(url), details),
		device: sharedSession.devicePermission(),
	};
}
