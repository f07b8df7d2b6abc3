/** Copies the page's IndexedDB database to and from JSON. It does not use the page's code, or know its layout. */
import type { Page } from "playwright-core";

const plainPageDatabase = "quorate-library";

/** The page must not be Quorate's, which holds the database. Bytes become `{ "$base64": ... }`. */
export function dumpStorage(page: Page, databaseName = plainPageDatabase): Promise<string> {
	return page.evaluate(`(async () => {
		const resultOf = (request) => new Promise((resolve, reject) => {
			request.onsuccess = () => resolve(request.result);
			request.onerror = () => reject(request.error);
		});
		const database = await resultOf(indexedDB.open("${databaseName}"));
		const stores = [];
		for (const name of database.objectStoreNames) {
			const store = database.transaction(name).objectStore(name);
			stores.push({ name, keyPath: store.keyPath, records: await resultOf(store.getAll()) });
		}
		database.close();
		const toBase64 = (bytes) => btoa(Array.from(bytes, (byte) => String.fromCharCode(byte)).join(""));
		const encode = (_, value) => (value instanceof Uint8Array ? { $base64: toBase64(value) } : value);
		return JSON.stringify({ version: database.version, stores }, encode);
	})()`);
}

/** @param json from `dumpStorage`. The database must not exist yet. */
export function restoreStorage(page: Page, json: string, databaseName = plainPageDatabase): Promise<void> {
	return page.evaluate(`new Promise((resolve, reject) => {
		const fromBase64 = (text) => Uint8Array.from(atob(text), (character) => character.charCodeAt(0));
		const decode = (_, value) => (value?.$base64 === undefined ? value : fromBase64(value.$base64));
		const { version, stores } = JSON.parse(${JSON.stringify(json)}, decode);
		const request = indexedDB.open("${databaseName}", version);
		request.onupgradeneeded = () => {
			for (const { name, keyPath, records } of stores) {
				const store = request.result.createObjectStore(name, { keyPath });
				for (const record of records) store.put(record);
			}
		};
		request.onsuccess = () => resolve(request.result.close());
		request.onerror = () => reject(request.error);
	})`);
}
