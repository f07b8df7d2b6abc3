/** Holds back the lab service's responses, as a busy computer does. */
import type { Page } from "playwright-core";
import { onTestFinished } from "vitest";

interface HeldResponses {
	readonly count: number;
	hold(): void;
	release(): void;
}

/**
 * Takes effect when the page is next loaded.
 * @param calls holds back only these, by their requests. Default: all responses and pushes
 */
export async function interceptResponses(page: Page, calls?: readonly string[]): Promise<HeldResponses> {
	let isHolding = false;
	const deliveries: (() => void)[] = [];
	await page.routeWebSocket(/./, (pageSocket) => {
		const serverSocket = pageSocket.connectToServer();
		pageSocket.onMessage((frame) => {
			if (isHolding && calls?.some((name) => frame.includes(name))) deliveries.push(() => serverSocket.send(frame));
			else serverSocket.send(frame);
		});
		serverSocket.onMessage((frame) => {
			// Text is the transport's heartbeat.
			if (isHolding && calls === undefined && typeof frame !== "string") deliveries.push(() => pageSocket.send(frame));
			else pageSocket.send(frame);
		});
	});
	const release = (): void => {
		isHolding = false;
		for (const deliver of deliveries.splice(0)) deliver();
	};
	// The window cannot close while responses are held back.
	onTestFinished(release);
	return {
		get count() {
			return deliveries.length;
		},
		hold() {
			isHolding = true;
		},
		release,
	};
}
