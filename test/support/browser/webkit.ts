/** WebKitGTK on a virtual display, through the few W3C WebDriver commands that a `BrowserSession` needs. */
import { spawn } from "node:child_process";
import { once } from "node:events";
import { type AddressInfo, createServer } from "node:net";
import { vi } from "vitest";
import type { BrowserSession } from "./browser-session.ts";

/** Both are defined by the WebDriver specification. */
const elementKey = "element-6066-11e4-a52e-4f735466cecf";
const enterKey = "\uE007";

/** WebKitWebDriver cannot choose its own port. */
async function freePort(): Promise<number> {
	const server = createServer().listen(0, "127.0.0.1");
	await once(server, "listening");
	const { port } = server.address() as AddressInfo;
	await once(server.close(), "close");
	return port;
}

async function send<Value>(method: string, url: string, body?: object): Promise<Value> {
	const response = await fetch(url, { method, body: body === undefined ? null : JSON.stringify(body) });
	const { value } = (await response.json()) as { value: Value };
	if (!response.ok) throw new Error(`${method} ${url} ${JSON.stringify(body)}: ${JSON.stringify(value)}`);
	return value;
}

/** Sends one command at a time. WebKitWebDriver can drop the connection if a session is deleted during a command. */
function createRequestQueue(): typeof send {
	let previous: Promise<unknown> = Promise.resolve();
	return <Value>(method: string, url: string, body?: object) => {
		const result = previous.then(() => send<Value>(method, url, body));
		previous = Promise.allSettled([result]);
		return result;
	};
}

/** @param folder for the browser's temporary files */
export async function openWebKit(folder: string): Promise<BrowserSession> {
	const port = await freePort();
	const request = createRequestQueue();
	const driver = spawn(
		"xvfb-run",
		["--auto-servernum", "--server-args=-screen 0 1280x900x24", "WebKitWebDriver", `--port=${port}`],
		{
			// Without a GPU, compositing would take most of the CPU time.
			env: {
				...process.env,
				TMPDIR: folder,
				XDG_CACHE_HOME: folder,
				XDG_DATA_HOME: folder,
				GDK_BACKEND: "x11",
				WEBKIT_DISABLE_COMPOSITING_MODE: "1",
			},
			stdio: "ignore",
			detached: true,
		},
	);
	const exited = once(driver, "exit");
	async function stop(): Promise<void> {
		if (driver.pid !== undefined && driver.exitCode === null) process.kill(-driver.pid, "SIGTERM");
		await exited;
	}
	try {
		const origin = `http://127.0.0.1:${port}`;
		await vi.waitFor(() => request("GET", `${origin}/status`), { timeout: 120_000 });
		const { sessionId } = await request<{ sessionId: string }>("POST", `${origin}/session`, { capabilities: {} });
		const sessionUrl = `${origin}/session/${sessionId}`;
		await request("POST", `${sessionUrl}/window/rect`, { width: 1280, height: 800 });
		async function findElementUrl(selector: string): Promise<string> {
			const reference = await request<{ [elementKey]: string }>("POST", `${sessionUrl}/element`, {
				using: "css selector",
				value: selector,
			});
			return `${sessionUrl}/element/${reference[elementKey]}`;
		}
		return {
			goto: (url) => request("POST", `${sessionUrl}/url`, { url }),
			evaluate: (expression) =>
				request("POST", `${sessionUrl}/execute/sync`, { script: `return (${expression});`, args: [] }),
			click: async (selector) => request("POST", `${await findElementUrl(selector)}/click`, {}),
			type(text) {
				const actions = [...text.replaceAll("\n", enterKey)].flatMap((value) =>
					["keyDown", "keyUp"].map((type) => ({ type, value })),
				);
				return request("POST", `${sessionUrl}/actions`, { actions: [{ type: "key", id: "keyboard", actions }] });
			},
			close: () => request<void>("DELETE", sessionUrl).finally(stop),
		};
	} catch (error) {
		await stop();
		throw error;
	}
}
